package org.candour.application.cases.referral;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.ReviewEventMapper;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.domain.body.Actor;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.Verdict;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.CaseFile;

/**
 * A waiting or declined referral, read as the case that it would open. The code that protects the
 * people in a case can therefore protect these too. Nothing is stored as a case, so it takes no
 * case reference and is in no list of cases.
 *
 * @param caseFile its journal's id is the referral's reference
 */
public record UnacceptedReferral(
    PublicReferralRow row, PublicReferralRepository.Content content, CaseFile caseFile) {

  /** Returns all that a partnership holds, without checking access. */
  public static List<UnacceptedReferral> all(RequestContext request) {
    PublicReferralRepository referrals = request.tx().repository(PublicReferralRepository.class);
    return Stream.of(PublicReferralRow.State.WAITING, PublicReferralRow.State.DECLINED)
        .flatMap(state -> referrals.inState(request.partnership(), state).stream())
        .flatMap(row -> of(request, row).stream())
        .toList();
  }

  /** Empty once it has been accepted or erased. Does not check access. */
  public static Optional<UnacceptedReferral> of(RequestContext request, PublicReferralRow row) {
    return request
        .tx()
        .repository(PublicReferralRepository.class)
        .content(request.partnership(), row.reference())
        .map(
            content ->
                new UnacceptedReferral(row, content, caseFile(request.data(), row, content)));
  }

  private static CaseFile caseFile(
      PartnershipData data, PublicReferralRow row, PublicReferralRepository.Content content) {
    var received =
        new EntryMetadata(
            new AtInstant(row.received()),
            row.received(),
            Actor.SERVICE,
            EntryBasis.ACT,
            row.framework(),
            data.calendar().version());
    List<JournalEntry> journal = new ArrayList<>();
    for (JournalEvent event :
        ReviewEventMapper.referralEvents(ReferralCodec.read(content.answers()))) {
      journal.add(
          new JournalEntry(
              JournalSubject.ofCase(row.reference()),
              journal.size() + 1,
              received,
              event,
              Verdict.plain()));
    }
    return data.asCaseFile(row.reference(), journal);
  }
}
