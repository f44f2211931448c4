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
 * A merge conflict: a section that two users changed.
 *
 * @param part the name of the section
 * @param newest its current content; empty if it was removed
 */
public record ClashView(String part, String newest, String mine) {
  /**
   * Returns each conflict, as plain-language sentences where those differ.
   *
   * @param newest the text with the other user's changes; the draft holds what would be saved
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

  /**
   * Returns the changes that uploading an outdated file would revert, as sentences where possible.
   */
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
