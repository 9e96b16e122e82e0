package io.ringsim.outside;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;

/**
 * Creates objects whose methods throw an exception that names the method. They show whether a hook calls the method that
 * the application called. An overload with the same effect would bypass an override, or a mocking library's stub.
 */
final class Mocks {
    private static final String NAME = "application.Mock";

    private static final ClassValue<Class<?>> CLASSES = new ClassValue<>() {
        @Override
        protected Class<?> computeValue(Class<?> type) {
            return CallSites.define(ClassFile.of().build(ClassDesc.of(NAME), mock -> extend(type, mock)));
        }
    };

    private Mocks() {}

    static boolean canMock(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers()) && !type.isSealed() && type != Object.class;
    }

    static boolean isMock(Object value) {
        return value != null && value.getClass().getName().equals(NAME);
    }

    /** Returns a mock, for which no constructor has run. */
    static Object of(Class<?> type) throws ReflectiveOperationException {
        var unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        unsafe.setAccessible(true);
        return unsafe.getType().getMethod("allocateInstance", Class.class).invoke(unsafe.get(null), CLASSES.get(type));
    }

    private static void extend(Class<?> type, ClassBuilder mock) {
        if (type.isInterface()) {
            mock.withInterfaceSymbols(CallSites.describe(type));
        } else {
            mock.withSuperclass(CallSites.describe(type));
        }
        var signatures = new HashSet<String>();
        for (var method : type.getMethods()) {
            var signature = method.getName() + CallSites.typeOf(method);
            boolean isOverridable = (method.getModifiers() & (Modifier.FINAL | Modifier.STATIC)) == 0;
            if (isOverridable && method.getDeclaringClass() != Object.class && signatures.add(signature)) {
                override(method, mock);
            }
        }
    }

    private static void override(Method method, ClassBuilder mock) {
        var type = CallSites.typeOf(method);
        var exception = CallSites.describe(UnsupportedOperationException.class);
        // The return type is left out of the message, because a bridge method differs only in that.
        var message = "called " + method.getName() + type.parameterList();
        mock.withMethodBody(
                method.getName(),
                CallSites.describe(type),
                ClassFile.ACC_PUBLIC,
                code -> code.new_(exception)
                        .dup()
                        .ldc(message)
                        .invokespecial(exception, "<init>", MethodTypeDesc.of(CD_void, CD_String))
                        .athrow());
    }
}
