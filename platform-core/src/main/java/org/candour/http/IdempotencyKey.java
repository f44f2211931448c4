package org.candour.http;

import java.util.regex.Pattern;

/** Validates idempotency keys, which distinguish a repeated request from a new one. */
public final class IdempotencyKey {
  private static final Pattern KEY = Pattern.compile("[!-~]{8,80}");

  private IdempotencyKey() {}

  /** Returns whether the text is a valid key: 8 to 80 printable ASCII characters without spaces. */
  public static boolean isValid(String text) {
    return KEY.matcher(text).matches();
  }
}
