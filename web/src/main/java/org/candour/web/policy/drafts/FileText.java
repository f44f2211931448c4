package org.candour.web.policy.drafts;

import java.util.List;
import java.util.Optional;
import org.candour.casework.store.policy.DraftRow;
import org.candour.config.defect.Defect;
import org.candour.config.defect.Defects;
import org.candour.config.defect.OtherFile;
import org.candour.config.saved.SavedText;
import org.candour.rule.Reason;
import org.candour.web.form.FieldError;
import org.candour.web.policy.SeenRevision;
import org.candour.web.upload.ChosenFile;

/**
 * The text of an uploaded policy file.
 *
 * @param revision the draft revision that it was downloaded from, if its name shows that
 * @param wrong the errors, if it could not be read
 */
record FileText(String text, Optional<Integer> revision, List<FieldError> wrong) {
  static final String FIELD = "file";

  static FileText of(Optional<ChosenFile> sent, DraftRow draft) {
    if (sent.isEmpty()) {
      return none("Choose a file", "");
    }
    ChosenFile file = sent.get();
    String name = "“" + file.name() + "”";
    if (file.tooLarge()) {
      return none(
          name + " is too large for a policy",
          "A policy is plain text of at most 1 MB. Check that it is the right file.");
    }
    if (file.content().length() == 0) {
      return none(name + " is empty", "Save it again, or choose another.");
    }
    Optional<OtherFile> other = SavedText.other(file.content().array());
    if (other.isPresent()) {
      return none(name + " is " + other.get().called(), other.get().mend());
    }
    Defects defects = new Defects();
    return SavedText.letters(file.content().array(), defects)
        .filter(text -> text.indexOf('\0') < 0)
        .map(text -> new FileText(text, revision(file.name(), draft), List.of()))
        .orElseGet(
            () ->
                none(
                    name + " is not a text file",
                    "Save it as plain text. In Word: “Save as”, “Plain text (*.txt)”."
                        + place(defects.all())));
  }

  private static String place(List<Defect> defects) {
    return defects.stream()
        .map(one -> one.place().line())
        .filter(line -> line > 1)
        .findFirst()
        .map(line -> " It can be read up to line " + line + ".")
        .orElse("");
  }

  private static FileText none(String says, String mend) {
    return new FileText(
        "",
        Optional.empty(),
        List.of(FieldError.of(Reason.input(FIELD, says).toMend(mend), FIELD)));
  }

  /** Returns the file name for a download. */
  static String name(String what, DraftRow draft) {
    return what + "-" + SeenRevision.of(draft, draft.revision()) + ".yaml";
  }

  /**
   * Finds the revision anywhere in the file name, because browsers and users add to names. The
   * revision lets later edits by others be merged.
   */
  private static Optional<Integer> revision(String name, DraftRow draft) {
    return SeenRevision.within(name, draft)
        .filter(revision -> revision > 0 && revision <= draft.revision());
  }
}
