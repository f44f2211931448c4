package org.candour.web.cases.referral;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.domain.form.Option;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;

/**
 * View model of one public referral, with the decision on it or its disposal.
 *
 * @param earlier the cases that seem to concern the same person or family
 * @param emailed whether the referrer will be emailed the outcome
 */
public record ReceivedReferralPage(
    PublicReferralView referral, List<Link> earlier, boolean emailed) {
  public ReferralInboxPage.Row summary() {
    return ReferralInboxPage.Row.of(referral.item(), referral.caller());
  }

  public List<SentReferral.Part> parts() {
    return referral.sent().map(SentReferral::namedParts).orElse(List.of());
  }

  /** A file that has not passed the virus check has no link. */
  public List<Link> files() {
    return referral.files().stream().map(file -> link(file, summary().href())).toList();
  }

  static Link link(FileView file, String base) {
    return Link.to(
        file.name() + " (" + file.size() + ")",
        file.state() == FileView.State.OPENS ? base + Urls.of("files", file.id()) : "");
  }

  public String caseHref() {
    return referral
        .caseReference()
        .map(reference -> CaseHeader.url(referral.caller(), reference))
        .orElse("");
  }

  public String keptUntil() {
    return referral.item().keptUntil().map(LondonTime::format).orElse("");
  }

  /**
   * Returns the types of review that it can open, starting with the one that the referrer chose.
   */
  public List<Option> types() {
    Option chosen = new Option(referral.item().row().type(), referral.item().typeName());
    LocalDate received = LondonTime.dayOf(referral.item().row().received());
    return Stream.concat(
            Stream.of(chosen),
            referral.caller().framework().caseTypes().stream()
                .filter(
                    type ->
                        !type.isLedElsewhere()
                            && !type.id().equals(chosen.id())
                            && type.until().filter(received::isAfter).isEmpty())
                .map(type -> new Option(type.id(), type.name())))
        .toList();
  }

  public List<Option> agencies() {
    return Stream.concat(
            referral.caller().framework().agencies().values().stream()
                .map(agency -> new Option(agency.id(), agency.name() + contactNote(agency.id()))),
            Stream.of(ReferrerForm.UNLISTED))
        .toList();
  }

  private String contactNote(String agency) {
    return referral.agenciesWithContacts().contains(agency) ? "" : " (no contact)";
  }

  public List<Option> declarable() {
    return referral.declarable().stream()
        .map(
            member ->
                new Option(member.person().value(), member.name() + " (" + member.roles() + ")"))
        .toList();
  }

  public String erasureRefusal() {
    return referral.erasureRefusal().map(Reason::message).orElse("");
  }

  public List<Question> acceptanceQuestions(FormView form) {
    return new AcceptanceQuestions(referral, form.data()).shown(form.errors());
  }

  public LedElsewhereForm ledElsewhere(FormView form) {
    return new LedElsewhereForm(referral, form);
  }
}
