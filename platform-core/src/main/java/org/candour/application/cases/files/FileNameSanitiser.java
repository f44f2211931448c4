package org.candour.application.cases.files;

import java.text.Normalizer;

/** Sanitises the name of an uploaded file, in any script. */
final class FileNameSanitiser {
  private static final int MAX_LENGTH = 150;

  /** The name given to a file that has none. */
  private static final String DEFAULT_NAME = "File";

  private FileNameSanitiser() {}

  /**
   * Returns the last path segment without control or format characters, such as the bidirectional
   * overrides that make "fdp.exe" display as "exe.pdf". Tabs and line breaks become spaces.
   */
  static String of(String sent) {
    String last = sent.substring(Math.max(sent.lastIndexOf('/'), sent.lastIndexOf('\\')) + 1);
    StringBuilder name = new StringBuilder();
    Normalizer.normalize(last.replaceAll("[\\t\\v]+", " "), Normalizer.Form.NFC)
        .codePoints()
        .filter(FileNameSanitiser::isAllowed)
        .forEach(name::appendCodePoint);
    String plain = name.toString().strip().replaceAll("^\\.+|[. ]+$", "");
    return plain.isEmpty() ? DEFAULT_NAME : shortened(plain);
  }

  private static boolean isAllowed(int codePoint) {
    int type = Character.getType(codePoint);
    boolean joins =
        codePoint == 0x200c
            || codePoint == 0x200d; // zero-width joiners, needed in Persian and Hindi
    return joins
        || (type != Character.CONTROL
            && type != Character.FORMAT
            && type != Character.SURROGATE
            && type != Character.LINE_SEPARATOR
            && type != Character.PARAGRAPH_SEPARATOR
            && "<>:\"|?*".indexOf(codePoint) < 0);
  }

  /** Truncates the name, keeping the extension. */
  private static String shortened(String name) {
    int codePoints = name.codePointCount(0, name.length());
    if (codePoints <= MAX_LENGTH) {
      return name;
    }
    int dot = name.lastIndexOf('.');
    String ending = dot > 0 && name.length() - dot <= 6 ? name.substring(dot) : "";
    return name.substring(0, name.offsetByCodePoints(0, MAX_LENGTH - ending.length())) + ending;
  }
}
