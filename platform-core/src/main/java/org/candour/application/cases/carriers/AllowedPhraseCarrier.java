package org.candour.application.cases.carriers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.application.common.referral.ReferralSource;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent.Decision;
import org.candour.domain.journal.ProtectionEvent.Origin;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionEvent.ProtectionReviewed;
import org.candour.engine.protections.CaseProtection;
import org.candour.engine.protections.CaseProtections;
import org.candour.engine.protections.ProtectionHistory;
import org.candour.engine.protections.WithheldPhrase;
import org.candour.engine.validation.Journal;

/**
 * Allows a phrase in a copy once every source of that copy has allowed it. It records only a phrase
 * that the copy withholds, so no words pass from one case to another.
 *
 * <p>The phrase is withheld again if the copy gains another source, or if the text of the entry
 * that allowed it is erased.
 */
public record AllowedPhraseCarrier(ReferralSource in) {

  /**
   * Brings a case's copies up to date with their sources, and returns whether that added entries.
   */
  public boolean follow(String caseId) {
    CopyRecorder recorder = new CopyRecorder(in);
    Journal journal = recorder.journalOf(caseId);
    if (ProtectionHistory.of(journal).copies().isEmpty()) {
      return false;
    }
    CaseProtections protections = CaseProtections.in(journal);
    List<JournalEvent> events = new ArrayList<>();
    for (CaseProtection copy : protections.all()) {
      List<ProtectionCarried> sources = protections.sourcesOf(copy);
      for (WithheldPhrase phrase :
          sources.isEmpty() ? List.<WithheldPhrase>of() : protections.phrasesOf(copy)) {
        if (phrase.canAllow()
            && sources.stream().allMatch(source -> allows(source, copy, phrase))) {
          events.add(
              new ProtectionReviewed(
                  copy.key(),
                  Decision.ALLOW,
                  Map.of(ProtectionReviewed.PHRASE, new Value.Text(phrase.text()))));
        }
      }
    }
    return recorder.append(caseId, events);
  }

  private boolean allows(ProtectionCarried carried, CaseProtection copy, WithheldPhrase phrase) {
    return carried.source().origin() == Origin.CASE
        && ProtectionHistory.of(new CopyRecorder(in).journalOf(carried.source().id()))
            .allows(CaseProtections.original(copy, carried), phrase.text());
  }
}
