package org.candour.application;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Enumerates the variants of a type recursively, so that tests can check their examples cover all
 * of them: each record of a sealed family, each enum constant, and each optional component both
 * present and empty.
 */
final class TypeVariants {
  private final Set<String> found = new TreeSet<>();
  private final Set<Type> walked = new HashSet<>();

  /** Returns every variant that a value of this type can take. */
  static Set<String> possible(Class<?> type) {
    TypeVariants shapes = new TypeVariants();
    shapes.type(type, "");
    return shapes.found;
  }

  /** Returns the variants that these values cover. */
  static Set<String> covered(Collection<?> values) {
    TypeVariants shapes = new TypeVariants();
    values.forEach(value -> shapes.value(value, ""));
    return shapes.found;
  }

  private void type(Type type, String part) {
    if (type instanceof ParameterizedType filled) {
      found.addAll(List.of(part + " filled", part + " empty"));
      Arrays.stream(filled.getActualTypeArguments()).forEach(inner -> type(inner, part));
    } else if (type instanceof Class<?> plain && walked.add(plain)) {
      plain(plain);
    }
  }

  private void plain(Class<?> type) {
    if (type.isSealed()) {
      Arrays.stream(type.getPermittedSubclasses()).forEach(subtype -> type(subtype, ""));
    } else if (type.isEnum()) {
      Arrays.stream(type.getEnumConstants())
          .forEach(enumValue -> found.add(constant((Enum<?>) enumValue)));
    } else if (type.isRecord()) {
      found.add(type.getSimpleName());
      for (RecordComponent part : type.getRecordComponents()) {
        type(part.getGenericType(), name(part));
      }
    }
  }

  private void value(Object value, String part) {
    if (value instanceof Optional<?> optional) {
      values(optional.stream().toList(), part);
    } else if (value instanceof Map<?, ?> map) {
      values(map.values(), part);
    } else if (value instanceof Collection<?> several) {
      values(several, part);
    } else if (value instanceof Enum<?> constant) {
      found.add(constant(constant));
    } else if (value instanceof Record whole) {
      found.add(whole.getClass().getSimpleName());
      for (RecordComponent each : whole.getClass().getRecordComponents()) {
        value(read(whole, each), name(each));
      }
    }
  }

  private void values(Collection<?> several, String part) {
    found.add(part + (several.isEmpty() ? " empty" : " filled"));
    several.forEach(element -> value(element, part));
  }

  private static String constant(Enum<?> enumValue) {
    return enumValue.getDeclaringClass().getSimpleName() + "." + enumValue.name();
  }

  private static String name(RecordComponent part) {
    return part.getDeclaringRecord().getSimpleName() + "." + part.getName();
  }

  private static Object read(Record whole, RecordComponent part) {
    try {
      part.getAccessor().setAccessible(true);
      return part.getAccessor().invoke(whole);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(name(part), e);
    }
  }
}
