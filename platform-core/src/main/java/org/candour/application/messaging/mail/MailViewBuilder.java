package org.candour.application.messaging.mail;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.PersonRow;
import org.candour.application.messaging.mail.MailView.About;
import org.candour.application.messaging.mail.MailView.NotSent;
import org.candour.application.messaging.mail.MailView.Unreached;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.tenancy.PersonId;

/** Builds the {@link MailView} for a user. */
record MailViewBuilder(RequestContext request) {
  private static final int MAX_UNDELIVERED = 200;

  MailView view() {
    boolean inBusinessUnit = request.caller().inBusinessUnit();
    return new MailView(
        person(request.person()).flatMap(PersonRow::address),
        request
            .repository(OutboxRepository.class)
            .hasDailyDigest(request.partnership(), request.person()),
        inBusinessUnit,
        inBusinessUnit ? notSent() : List.of(),
        inBusinessUnit ? unreached() : List.of());
  }

  /** Returns the number of failed emails that need manual action. */
  int failed() {
    return request.caller().inBusinessUnit()
        ? (int)
            request
                .repository(OutboxRepository.class)
                .notSent(request.partnership(), MAX_UNDELIVERED)
                .stream()
                .filter(row -> row.state() == OutboxRow.State.FAILED)
                .map(OutboxRow::mail)
                .distinct()
                .count()
        : 0;
  }

  private List<NotSent> notSent() {
    Map<String, List<OutboxRow>> mails = new LinkedHashMap<>();
    request
        .repository(OutboxRepository.class)
        .notSent(request.partnership(), MAX_UNDELIVERED)
        .forEach(row -> mails.computeIfAbsent(row.mail(), mail -> new ArrayList<>()).add(row));
    return mails.values().stream().map(this::notSent).toList();
  }

  private NotSent notSent(List<OutboxRow> rows) {
    OutboxRow first = rows.get(0);
    return new NotSent(
        first.mail(),
        first.person(),
        recipient(first),
        rows.stream().map(this::about).distinct().toList(),
        MailFailure.of(first.failureCode()),
        first.queuedAt(),
        Optional.of(first.nextAt()).filter(next -> first.state() == OutboxRow.State.WAITING));
  }

  private String recipient(OutboxRow row) {
    if (PublicReferralNotifier.isForReferrer(row)) {
      return "The sender of referral " + row.about();
    }
    if (ReferrerNoticeNotifier.handles(row)) {
      return "The referrer";
    }
    if (SurveyLinkIssuer.handles(row)) {
      return "A course participant or their manager";
    }
    return TeamMailboxNotifier.handles(row)
        ? new TeamMailboxNotifier(MailEnqueuer.of(request))
            .organisation(row.about())
            .map(organisation -> organisation.displayName() + " (team mailbox)")
            .orElse("A team mailbox")
        : name(row.person());
  }

  private String name(PersonId person) {
    return person(person).map(PersonRow::name).orElse(person.value());
  }

  private Optional<PersonRow> person(PersonId person) {
    return MailEnqueuer.of(request).person(person);
  }

  private About about(OutboxRow row) {
    MailKind kind = MailKind.of(row.kind());
    if (kind == MailKind.MEETING) {
      String body = row.about().substring(0, row.about().lastIndexOf('/'));
      return new About("Meeting invitation: " + request.bodyName(body), Optional.empty());
    }
    return new About(
        kind.label(),
        request
            .caseById(row.subject())
            .filter(caseRow -> request.hasAccess(caseRow.id()))
            .map(CaseRow::reference));
  }

  private List<Unreached> unreached() {
    Set<PersonId> reached = request.data().reachablePeople();
    return request
        .data()
        .appointments()
        .at(request.now())
        .on(request.today())
        .map(Appointment::person)
        .distinct()
        .filter(person -> !reached.contains(person))
        .map(person -> new Unreached(person, name(person)))
        .sorted(Comparator.comparing(Unreached::name))
        .toList();
  }
}
