package org.candour.config.saved;

import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.config.defect.Defects;
import org.candour.config.defect.OtherFile;

/**
 * Recovers the intended text from a saved or pasted file. Repairs that could affect the meaning
 * produce warnings.
 */
public final class SavedText {
  /** Matches the Markdown code fence around text copied from a chat. */
  private static final Pattern FENCE = Pattern.compile("\\A\\s*```\\w*(?=[\r\n])|[\r\n]```\\s*\\z");

  /** Matches the quotation prefix on each line of an email reply. */
  private static final Pattern QUOTED = Pattern.compile("(?m)^> ?");

  private static final Pattern UNQUOTED = Pattern.compile("(?m)^[^>\\s]");

  private SavedText() {}

  /** Decodes and cleans the text. If it is not text, reports an error and returns empty. */
  public static Optional<String> of(byte[] saved, Defects defects) {
    return new Decoding(saved)
        .text(defects)
        .map(text -> FENCE.matcher(text).replaceAll(""))
        .map(text -> UNQUOTED.matcher(text).find() ? text : QUOTED.matcher(text).replaceAll(""))
        .map(text -> Garbled.repaired(text, defects))
        .map(LineSigns::plain)
        .map(Quotes::straight);
  }

  /** Returns the file's format if it is not plain text; empty if it may be. */
  public static Optional<OtherFile> other(byte[] saved) {
    return FileSigns.other(saved);
  }

  /** Decodes the bytes in their detected encoding, without any repairs. */
  public static Optional<String> letters(byte[] saved, Defects defects) {
    return new Decoding(saved).text(defects);
  }

  /** Quotes the value on the given line, if an unquoted colon is the problem there. */
  public static Optional<String> quoted(String text, int line, Defects defects) {
    return ColonText.quoted(text, line, defects);
  }

  /** Rejoins lines wrapped by a mail client; empty if there are none. */
  public static Optional<String> whole(String text, Defects defects) {
    return BrokenLines.mended(text, defects);
  }

  /** Returns whether the text has lost its indentation, and reports an error if so. */
  public static boolean isFlat(String text, Defects defects) {
    return Indentation.isLost(text, defects);
  }

  /** Adds the missing space after each key's colon; empty if none is missing. */
  public static Optional<String> spaced(String text) {
    return ColonText.spaced(text);
  }
}
