package org.candour.web.policy.drafts;

import java.util.List;
import java.util.Optional;
import org.candour.casework.policy.DraftView;
import org.candour.casework.policy.OlderText;
import org.candour.casework.request.PolicyTexts;
import org.candour.config.Posted;
import org.candour.config.form.Manuscript;
import org.candour.config.form.PlainChecks;
import org.candour.config.form.ReadDraft;
import org.candour.config.plain.PlainPolicy;

/**
 * A part that two people changed.
 *
 * @param part what it is
 * @param newest what stands there now; empty where it was taken out
 */
public record ClashView(String part, String newest, String mine) {
  /**
   * Each part, in sentences where they differ.
   *
   * @param newest the text that has theirs; the draft has what would be saved
   */
  static List<ClashView> all(DraftView draft, String newest) {
    return between(draft.clashes(), newest, draft.policy().text());
  }

  /** The same for any two texts. */
  static List<ClashView> between(List<PolicyTexts.Clash> clashes, String newest, String other) {
    Optional<Manuscript> text = Manuscript.of(other);
    Optional<PlainPolicy> theirs = ReadDraft.policy(newest, Posted.unknown());
    Optional<PlainPolicy> mine = ReadDraft.policy(other, Posted.unknown());
    return clashes.stream()
        .map(
            one ->
                one.path().isEmpty() || text.isEmpty()
                    ? new ClashView("The whole text", "", "")
                    : of(one, text.get(), said(theirs, one.path()), said(mine, one.path())))
        .toList();
  }

  /** What an old file would undo, in sentences as far as there are any. */
  static List<ClashView> undone(OlderText file, DraftView draft) {
    return file.undoes().isEmpty()
        ? all(draft.against(file.policy(), file.clashes()), draft.policy().text())
        : file.undoes().stream()
            .map(one -> new ClashView(one.chapter(), one.was(), one.is()))
            .toList();
  }

  private static String said(Optional<PlainPolicy> policy, String path) {
    return policy.map(its -> String.join(" ", its.saying(path))).orElse("");
  }

  private static ClashView of(PolicyTexts.Clash one, Manuscript text, String theirs, String mine) {
    PlainChecks plain = PlainChecks.of(text);
    boolean differ = !theirs.equals(mine);
    return new ClashView(
        PlainChecks.place(text, one.path()),
        one.newest().isEmpty() || !differ ? plain.value(one.newest()) : theirs,
        one.mine().isEmpty() || !differ ? plain.value(one.mine()) : mine);
  }
}
