package org.candour.api.cases.returns;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.participants.ReturnPeriod;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The status of one agency's return.
 *
 * @param outstanding whether the business unit still waits for it
 * @param place the sequence number of the entry that it was sent in
 * @param closedBecause the reason given for closing it
 * @param proposals the agency's requests that wait for the business unit
 * @param restrictedQuestions the questions whose answers must not be quoted or shared
 * @param restrictedFiles the sequence numbers of the entries that attached restricted files
 */
public record AgencyReturnResponse(
    String review,
    String step,
    String agency,
    String agencyName,
    AgencyReturn.Status status,
    boolean outstanding,
    Optional<LocalDate> dueBy,
    Optional<LocalDate> periodFrom,
    Optional<LocalDate> periodTo,
    Optional<Long> place,
    Optional<String> closedBecause,
    List<ProposalResponse> proposals,
    List<String> restrictedQuestions,
    List<Long> restrictedFiles) {

  /**
   * A request for more time, or a proposed colleague.
   *
   * @param place its sequence number, by which it is answered
   */
  public record ProposalResponse(
      long place,
      String by,
      Optional<LocalDate> until,
      Optional<String> colleague,
      Optional<String> address,
      Optional<String> reason) {}

  static AgencyReturnResponse of(CaseView view, AgencyReturn of) {
    Journal journal = Journal.of(view.history());
    ReturnPeriod period = ReturnPeriod.of(of, journal);
    Set<Long> restricted = RestrictedContent.in(journal).sequences();
    return new AgencyReturnResponse(
        of.review().review(),
        of.duty().id(),
        of.agency(),
        FrameworkNames.agency(view.framework(), of.agency()),
        of.status(),
        of.status().isOwed(),
        of.dueDate(),
        period.from(),
        period.to(),
        of.submission(journal).map(KnownEntry::sequence),
        of.closure(journal)
            .flatMap(entry -> ((ReturnEvent) entry.event()).text(ReturnEvent.REASON)),
        ReturnProposal.latest(of, journal).stream()
            .filter(ReturnProposal::isPending)
            .map(proposal -> of(view, proposal))
            .toList(),
        RestrictedContent.on(of, journal).stream()
            .flatMap(restriction -> restriction.questions().stream())
            .sorted()
            .toList(),
        of.entries(journal)
            .filter(entry -> entry.event().attachedFile().isPresent())
            .map(KnownEntry::sequence)
            .filter(restricted::contains)
            .toList());
  }

  private static ProposalResponse of(CaseView view, ReturnProposal proposal) {
    ReturnEvent event = proposal.event();
    return new ProposalResponse(
        proposal.sequence(),
        PersonNames.nameOf(view.names(), proposal.by()),
        proposal.until(),
        event.text(ReturnEvent.ColleagueProposed.COLLEAGUE),
        event.text(ReturnEvent.ColleagueProposed.EMAIL),
        event.text(ReturnEvent.REASON));
  }
}
