package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.domain.rule.Sentence;
import org.candour.web.common.Link;

/** View model of the differences between two policy texts. */
public record VersionsComparedPage(
    String title,
    String from,
    String to,
    List<SentenceChangeView> changes,
    String action,
    List<Link> choices) {
  static VersionsComparedPage of(
      Caller caller,
      ComparablePolicyTexts.Text older,
      ComparablePolicyTexts.Text newer,
      List<ChangedSentence> changes,
      List<Link> choices) {
    return new VersionsComparedPage(
        Sentence.capitalise(older.name()) + " and " + newer.name(),
        older.key(),
        newer.key(),
        SentenceChangeView.all(changes),
        PolicyUrls.versions(caller) + "/compare",
        choices);
  }
}
