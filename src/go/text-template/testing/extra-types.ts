// Go types that only test data uses.
import { interfaceOf, scalar } from '../types.ts';

export const INT8 = scalar('int8');
export const INT16 = scalar('int16');
export const INT32 = scalar('int32');
export const UINT = scalar('uint');
export const UINT16 = scalar('uint16');
export const UINT32 = scalar('uint32');
export const UINTPTR = scalar('uintptr');
export const FLOAT32 = scalar('float32');
export const COMPLEX64 = scalar('complex64');
export const ERROR = interfaceOf('error', ['Error']);
export const STRINGER = interfaceOf('fmt.Stringer', ['String']);
