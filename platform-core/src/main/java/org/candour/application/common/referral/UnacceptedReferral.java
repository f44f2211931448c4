package org.candour.application.common.referral;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.Verdict;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.family.CasePeople;
import org.candour.engine.family.Family;

/**
 * A waiting or declined referral, read as the case that it would open. The code that protects the
 * people in a case can therefore protect these too. Nothing is stored as a case, so it takes no
 * case reference and is in no list of cases.
 *
 * @param caseFile its journal's id is the referral's reference
 */
public record UnacceptedReferral(
    PublicReferralRow row, PublicReferralRepository.Content content, CaseFile caseFile) {

  public static List<UnacceptedReferral> all(ReferralSource in) {
    PublicReferralRepository referrals = in.tx().repository(PublicReferralRepository.class);
    return Stream.of(PublicReferralRow.State.WAITING, PublicReferralRow.State.DECLINED)
        .flatMap(state -> referrals.inState(in.partnership(), state).stream())
        .flatMap(row -> of(in, row).stream())
        .toList();
  }

  /** Empty once it has been accepted or erased. Does not check access. */
  public static Optional<UnacceptedReferral> of(RequestContext request, PublicReferralRow row) {
    return of(ReferralSource.of(request), row);
  }

  public static Optional<UnacceptedReferral> of(ReferralSource in, PublicReferralRow row) {
    return in.tx()
        .repository(PublicReferralRepository.class)
        .content(in.partnership(), row.reference())
        .map(
            content ->
                new UnacceptedReferral(
                    row,
                    content,
                    withHold(caseFile(in.data(), row, content), ReferralRetention.hold(in, row))));
  }

  /** Returns why the caller may not erase it, or anything in it, today. */
  public Optional<Reason> erasureRefusal(RequestContext request) {
    return new ReferralRetention(request).erasureRefusal(row);
  }

  /** Returns the version of the policy whose form was filled in. */
  public Framework framework() {
    return caseFile.frameworks().version(row.framework()).orElseThrow();
  }

  public Family family() {
    return Family.of(caseFile.journal(), Instant.MAX).withFacts(facts(), framework());
  }

  public CasePeople people() {
    return CasePeople.of(CaseSubject.of(facts()), caseFile.journal(), List.of());
  }

  private Facts facts() {
    return ReferralEvents.facts(ReferralCodec.read(content.answers()), framework());
  }

  private static CaseFile withHold(CaseFile file, Optional<JournalEntry> hold) {
    return hold.map(
            placed ->
                file.plus(
                    new JournalEntry(
                        file.subject(),
                        file.journal().size() + 1,
                        placed.metadata(),
                        placed.event(),
                        Verdict.plain())))
        .orElse(file);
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
    for (JournalEvent event : ReferralEvents.of(ReferralCodec.read(content.answers()))) {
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
