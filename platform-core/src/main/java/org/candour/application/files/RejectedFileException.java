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
        "Check that it opens on your computer. If it is stored online, download it first.");
  }

  static RejectedFileException tooLarge(String name, long largest) {
    return new RejectedFileException(
        "“" + name + "” is larger than " + FileSize.format(largest) + ".",
        "Split it, or save it with smaller images, and try again.");
  }

  static RejectedFileException unsupportedType(String name) {
    return new RejectedFileException(
        "“" + name + "” is not a file type that can be attached.",
        name.toLowerCase(Locale.ROOT).endsWith(".zip")
            ? "Unzip it and attach the files inside. You can select more than one."
            : "Save it as one of these: " + FileKind.ACCEPTED_TYPES + ".");
  }

  static RejectedFileException locked(String name) {
    return new RejectedFileException(
        "“" + name + "” is password protected.",
        "Remove the password and try again. Candour encrypts every file.");
  }

  static RejectedFileException truncated(String name) {
    return new RejectedFileException(
        "“" + name + "” is damaged or incomplete.",
        "Open it on your computer, save it again and attach the new file.");
  }

  static RejectedFileException harmful(String name, String found) {
    return new RejectedFileException(
        "“" + name + "” was not attached because it contains a virus (" + found + ").",
        "Do not open the file. Tell your IT team.");
  }
}
