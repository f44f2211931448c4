package org.candour.application.files;

import java.util.Locale;
import org.candour.domain.rule.Reason;

/** Thrown when an uploaded file is rejected. Carries the reason for the user. */
final class RejectedFileException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Reason reason;

  private RejectedFileException(String says, String remedy) {
    super(says, null, false, false);
    this.reason = Reason.input("file", says).withRemedy(remedy);
  }

  Reason reason() {
    return reason;
  }

  static RejectedFileException empty(String name) {
    return new RejectedFileException(
        "“" + name + "” is empty.",
        "Open it on your computer to see whether it holds anything. If it is kept online, download"
            + " it first.");
  }

  static RejectedFileException tooLarge(String name, long largest) {
    return new RejectedFileException(
        "“" + name + "” is larger than " + FileSize.format(largest) + ".",
        "Split it, or save it with smaller pictures, and attach the parts.");
  }

  static RejectedFileException unsupportedType(String name) {
    return new RejectedFileException(
        "“" + name + "” is not a kind of file that can be attached.",
        name.toLowerCase(Locale.ROOT).endsWith(".zip")
            ? "Unpack it, and attach the files that are in it. You can choose several at once."
            : "Save it as one of these: " + FileKind.ACCEPTED_TYPES + ".");
  }

  static RejectedFileException locked(String name) {
    return new RejectedFileException(
        "“" + name + "” is locked with a password, so others here could not read it.",
        "Save it without a password. It is encrypted here.");
  }

  static RejectedFileException truncated(String name) {
    return new RejectedFileException(
        "“" + name + "” is damaged: the end of it is missing.",
        "Open it on your computer, save it again and attach the new file.");
  }

  static RejectedFileException harmful(String name, String found) {
    return new RejectedFileException(
        "“" + name + "” was not kept. The virus scanner found “" + found + "” in it.",
        "Do not open the file, and tell whoever looks after your computer.");
  }
}
