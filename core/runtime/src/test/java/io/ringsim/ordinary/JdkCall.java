package io.ringsim.ordinary;

import static java.lang.classfile.ClassFile.ACC_ABSTRACT;
import static java.lang.classfile.ClassFile.ACC_INTERFACE;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A call of a public method or constructor of the JDK, for which application classes can be generated. */
record JdkCall(Class<?> owner, Executable member) {
    private static final ClassDesc CALLER = ClassDesc.of("generated.Caller");
    private static final ClassDesc SUBCLASS = ClassDesc.of("generated.Subclass");
    private static final DirectMethodHandleDesc METAFACTORY = ConstantDescs.ofCallsiteBootstrap(
            describe(LambdaMetafactory.class),
            "metafactory",
            ConstantDescs.CD_CallSite,
            ConstantDescs.CD_MethodType,
            ConstantDescs.CD_MethodHandle,
            ConstantDescs.CD_MethodType);

    String name() {
        return isConstructor() ? ConstantDescs.INIT_NAME : member.getName();
    }

    MethodType type() {
        var result = member instanceof Method method ? method.getReturnType() : void.class;
        return MethodType.methodType(result, member.getParameterTypes());
    }

    boolean hasReceiver() {
        return !isConstructor() && !Modifier.isStatic(member.getModifiers());
    }

    /**
     * Loads classes that make this call in each form that the language has, so that the agent instruments them. Returns
     * a static method for each form. It takes the receiver, if any, and the arguments.
     */
    Map<String, Method> forms() {
        var loader = new Loader();
        var forms = new LinkedHashMap<String, Method>();
        var methods = loader.define(CALLER, this::buildCaller).getMethods();
        if (!hasReceiver() && isExtensible()) {
            forms.put(
                    "subclass",
                    find(loader.define(SUBCLASS, this::buildSubclass).getMethods(), "subclass"));
        }
        List.of("direct", "reference").forEach(form -> forms.put(form, find(methods, form)));
        return forms;
    }

    private static Method find(Method[] methods, String name) {
        return Arrays.stream(methods)
                .filter(method -> method.getName().equals(name))
                .findAny()
                .orElseThrow();
    }

    private boolean isConstructor() {
        return member instanceof Constructor;
    }

    private boolean isExtensible() {
        return !owner.isInterface() && !owner.isSealed() && !Modifier.isFinal(owner.getModifiers());
    }

    private MethodTypeDesc formType() {
        var type = isConstructor() ? type().changeReturnType(owner) : type();
        return (hasReceiver() ? type.insertParameterTypes(0, owner) : type)
                .describeConstable()
                .orElseThrow();
    }

    /** Builds an interface that is also the functional interface of the method reference. */
    private void buildCaller(ClassBuilder type) {
        type.withFlags(ACC_PUBLIC | ACC_INTERFACE | ACC_ABSTRACT);
        type.withMethod("apply", formType(), ACC_PUBLIC | ACC_ABSTRACT, _ -> {});
        addForm(type, "direct", code -> emitCall(code, describe(owner)));
        addForm(type, "reference", code -> {
            var target = MethodHandleDesc.of(kind(), describe(owner), name(), type().descriptorString());
            code.invokedynamic(DynamicCallSiteDesc.of(
                    METAFACTORY, "apply", MethodTypeDesc.of(CALLER), formType(), target, formType()));
            loadArguments(code, 0);
            code.invokeinterface(CALLER, "apply", formType());
        });
    }

    /** Builds a subclass that inherits the static method, or that passes its arguments to the constructor. */
    private void buildSubclass(ClassBuilder type) {
        type.withFlags(ACC_PUBLIC).withSuperclass(describe(owner));
        addForm(type, "subclass", code -> emitCall(code, SUBCLASS));
        if (isConstructor()) {
            var descriptor = type().describeConstable().orElseThrow();
            type.withMethodBody(name(), descriptor, ACC_PUBLIC, code -> {
                loadArguments(code.aload(0), 1);
                code.invokespecial(describe(owner), name(), descriptor).return_();
            });
        }
    }

    private void addForm(ClassBuilder type, String form, Consumer<CodeBuilder> body) {
        type.withMethodBody(form, formType(), ACC_PUBLIC | ACC_STATIC, code -> {
            body.accept(code);
            code.return_(TypeKind.from(formType().returnType()));
        });
    }

    private void emitCall(CodeBuilder code, ClassDesc namedType) {
        if (isConstructor()) {
            code.new_(namedType).dup();
        }
        loadArguments(code, 0);
        var opcode = switch (kind()) {
            case CONSTRUCTOR -> Opcode.INVOKESPECIAL;
            case VIRTUAL -> Opcode.INVOKEVIRTUAL;
            case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
            default -> Opcode.INVOKESTATIC;
        };
        code.invoke(opcode, namedType, name(), type().describeConstable().orElseThrow(), owner.isInterface());
    }

    private void loadArguments(CodeBuilder code, int firstSlot) {
        int slot = firstSlot;
        for (var parameter : formType().parameterList()) {
            code.loadLocal(TypeKind.from(parameter), slot);
            slot += TypeKind.from(parameter).slotSize();
        }
    }

    private Kind kind() {
        if (isConstructor()) {
            return Kind.CONSTRUCTOR;
        }
        if (owner.isInterface()) {
            return hasReceiver() ? Kind.INTERFACE_VIRTUAL : Kind.INTERFACE_STATIC;
        }
        return hasReceiver() ? Kind.VIRTUAL : Kind.STATIC;
    }

    private static ClassDesc describe(Class<?> type) {
        return ClassDesc.of(type.getName());
    }

    @Override
    public String toString() {
        return owner.getSimpleName() + "." + name() + type();
    }

    /** Also serves the class files, from which the agent learns the supertypes. */
    private static final class Loader extends ClassLoader {
        private final Map<String, byte[]> files = new LinkedHashMap<>();

        Loader() {
            super(JdkCall.class.getClassLoader());
        }

        Class<?> define(ClassDesc name, Consumer<ClassBuilder> body) {
            byte[] bytes = ClassFile.of().build(name, body);
            files.put("generated/" + name.displayName() + ".class", bytes);
            return defineClass("generated." + name.displayName(), bytes, 0, bytes.length);
        }

        @Override
        public @Nullable InputStream getResourceAsStream(String name) {
            byte[] bytes = files.get(name);
            return bytes == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(bytes);
        }
    }
}
