package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.casework.request.Caller;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.rule.Sentence;
import org.candour.web.shared.Link;

/** View model of the differences between two policy texts. */
public record VersionsComparedPage(
    String title,
    String from,
    String to,
    List<ChangeView> changes,
    String action,
    List<Link> choices) {
  static VersionsComparedPage of(
      Caller caller,
      ComparedTexts.Text older,
      ComparedTexts.Text newer,
      List<ChangedSentence> changes,
      List<Link> choices) {
    return new VersionsComparedPage(
        Sentence.start(older.name()) + " and " + newer.name(),
        older.key(),
        newer.key(),
        ChangeView.all(changes),
        PolicyAddress.versions(caller) + "/compare",
        choices);
  }
}
