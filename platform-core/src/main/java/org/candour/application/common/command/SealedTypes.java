package org.candour.application.common.command;

import java.util.Arrays;
import java.util.stream.Stream;

/** Enumerates sealed families, such as the events and the commands. */
public final class SealedTypes {
  private SealedTypes() {}

  /** Returns each concrete type of a family once, descending through its sub-interfaces. */
  public static Stream<Class<?>> leaves(Class<?> family) {
    return family.isSealed()
        ? Arrays.stream(family.getPermittedSubclasses()).flatMap(SealedTypes::leaves).distinct()
        : Stream.of(family);
  }
}
