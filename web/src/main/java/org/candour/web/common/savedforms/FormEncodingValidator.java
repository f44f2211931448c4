package org.candour.web.common.savedforms;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Validates a URL-encoded form body, in which {@code %} and two hexadecimal digits encode a byte.
 */
final class FormEncodingValidator {
  private static final int HEX = 16;

  private FormEncodingValidator() {}

  /**
   * Whether the body can be decoded and stored: every escape is complete, it is valid UTF-8, and it
   * has no NUL byte, which databases do not store unchanged and users never type.
   */
  static boolean isValid(byte[] form) {
    ByteArrayOutputStream plain = new ByteArrayOutputStream(form.length);
    for (int i = 0; i < form.length; i++) {
      int nextByte = form[i];
      if (nextByte == '%') {
        nextByte = decodeEscape(form, i);
        i += 2;
        if (nextByte < 0) {
          return false;
        }
      }
      if (nextByte == 0) {
        return false;
      }
      plain.write(nextByte);
    }
    return isUtf8(plain.toByteArray());
  }

  /** Decodes the escape at a position, returning a negative value if it is malformed. */
  private static int decodeEscape(byte[] form, int at) {
    if (at + 2 >= form.length) {
      return -1;
    }
    int high = Character.digit(form[at + 1], HEX);
    int low = Character.digit(form[at + 2], HEX);
    return high < 0 || low < 0 ? -1 : high * HEX + low;
  }

  private static boolean isUtf8(byte[] plain) {
    try {
      CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(plain));
      return text.hasRemaining() || plain.length == 0;
    } catch (CharacterCodingException notText) {
      return false;
    }
  }
}
