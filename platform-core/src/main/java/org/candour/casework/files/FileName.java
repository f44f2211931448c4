package org.candour.casework.files;

import java.text.Normalizer;

/** Sanitises the name of an uploaded file, in any script. */
final class FileName {
  private static final int LONGEST = 150;

  /** The name given to a file that has none. */
  private static final String NONE = "File";

  private FileName() {}

  /**
   * Returns the last path segment without control or format characters, such as the bidirectional
   * overrides that make "fdp.exe" display as "exe.pdf".
   */
  static String of(String sent) {
    String last = sent.substring(Math.max(sent.lastIndexOf('/'), sent.lastIndexOf('\\')) + 1);
    StringBuilder name = new StringBuilder();
    Normalizer.normalize(last, Normalizer.Form.NFC)
        .codePoints()
        .filter(FileName::isRead)
        .forEach(name::appendCodePoint);
    String plain = name.toString().strip().replaceAll("^\\.+|[. ]+$", "");
    return plain.isEmpty() ? NONE : shortened(plain);
  }

  private static boolean isRead(int sign) {
    int type = Character.getType(sign);
    boolean joins =
        sign == 0x200c || sign == 0x200d; // zero-width joiners, needed in Persian and Hindi
    return joins
        || (type != Character.CONTROL
            && type != Character.FORMAT
            && type != Character.SURROGATE
            && type != Character.LINE_SEPARATOR
            && type != Character.PARAGRAPH_SEPARATOR
            && "<>:\"|?*".indexOf(sign) < 0);
  }

  /** Truncates the name, keeping the extension. */
  private static String shortened(String name) {
    int signs = name.codePointCount(0, name.length());
    if (signs <= LONGEST) {
      return name;
    }
    int dot = name.lastIndexOf('.');
    String ending = dot > 0 && name.length() - dot <= 6 ? name.substring(dot) : "";
    return name.substring(0, name.offsetByCodePoints(0, LONGEST - ending.length())) + ending;
  }
}
