package org.candour.casework.files;

import java.util.Locale;
import org.candour.rule.Reason;

/** Thrown when an uploaded file is rejected. Carries the reason for the user. */
final class Unfit extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Reason reason;

  private Unfit(String says, String remedy) {
    super(says, null, false, false);
    this.reason = Reason.input("file", says).toMend(remedy);
  }

  Reason reason() {
    return reason;
  }

  static Unfit empty(String name) {
    return new Unfit(
        "“" + name + "” is empty.",
        "Open it on your computer to see whether it holds anything. If it is kept online, download"
            + " it first.");
  }

  static Unfit tooLarge(String name, long largest) {
    return new Unfit(
        "“" + name + "” is larger than " + FileSize.words(largest) + ".",
        "Split it, or save it with smaller pictures, and attach the parts.");
  }

  static Unfit kind(String name) {
    return new Unfit(
        "“" + name + "” is not a kind of file that can be attached.",
        name.toLowerCase(Locale.ROOT).endsWith(".zip")
            ? "Unpack it, and attach the files that are in it. You can choose several at once."
            : "Save it as one of these: " + FileKind.TAKEN + ".");
  }

  static Unfit locked(String name) {
    return new Unfit(
        "“" + name + "” is locked with a password, so others here could not read it.",
        "Save it without a password. It is encrypted here.");
  }

  static Unfit broken(String name) {
    return new Unfit(
        "“" + name + "” is damaged: the end of it is missing.",
        "Open it on your computer, save it again and attach the new file.");
  }

  static Unfit harmful(String name, String found) {
    return new Unfit(
        "“" + name + "” was not kept. The virus scanner found “" + found + "” in it.",
        "Do not open the file, and tell whoever looks after your computer.");
  }
}
