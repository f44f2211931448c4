package org.candour.api.common.json;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.storage.Stored;

/** Converts Java names to their kebab-case wire format. */
public final class WireCodes {
  private static final ClassValue<String> OF_CLASS =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
          Stored stored = type.getAnnotation(Stored.class);
          if (stored != null && JournalEvent.class.isAssignableFrom(type)) {
            return stored.value();
          }
          return type.getSimpleName()
              .replaceAll("(?<=[a-z])(?=[A-Z])", "-")
              .toLowerCase(Locale.ROOT);
        }
      };

  private WireCodes() {}

  /** Converts {@code NOT_SET} to {@code not-set}. */
  public static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns an event's stored name, which outlasts a rename. Any other class is named in kebab
   * case.
   */
  public static String of(Class<?> type) {
    return OF_CLASS.get(type);
  }

  /** Converts an enum constant or a class. */
  public static String of(Object code) {
    return code instanceof Enum<?> constant ? of(constant) : of((Class<?>) code);
  }

  /** Returns an enum's constants by code. */
  public static <E extends Enum<E>> Map<String, E> all(Class<E> type) {
    Map<String, E> all = new LinkedHashMap<>();
    Arrays.stream(type.getEnumConstants()).forEach(e -> all.put(of(e), e));
    return all;
  }
}
