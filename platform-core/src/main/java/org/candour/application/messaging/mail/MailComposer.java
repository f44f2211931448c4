package org.candour.application.messaging.mail;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.WriteConflictException;
import org.candour.domain.framework.Framework;

/** Renders one person's outbox rows as an email, and drops the rows that no longer apply. */
record MailComposer(MailEnqueuer context) {
  /** The kinds that have their own renderer and are never listed with others. */
  private static final Set<MailKind> STANDALONE_KINDS = Set.of(MailKind.MEETING, MailKind.INVITED);

  /**
   * Renders the email. Empty if nothing still applies, or if it has failed. One that cannot be
   * written is failed, because it would otherwise stay first in its partnership's queue.
   */
  Optional<RenderedMail> write(List<OutboxRow> rows) {
    try {
      return compose(rows);
    } catch (WriteConflictException | DatabaseUnavailableException e) {
      throw e; // not this email's fault, so it stays in the queue
    } catch (RuntimeException e) {
      MailFailure failure = MailFailure.notWritten(context.partnership(), rows.get(0).mail(), e);
      end(rows, OutboxRow.State.FAILED, failure.code());
      return Optional.empty();
    }
  }

  private Optional<RenderedMail> compose(List<OutboxRow> rows) {

    OutboxRow first = rows.get(0);
    Optional<Framework> inForce = context.data().history().on(context.today());
    if (inForce.isEmpty()) {
      return Optional.empty();
    }
    Framework framework = inForce.get();
    if ((MailKind.of(first.kind()) == MailKind.NOTICE
            || SurveyLinkIssuer.handles(first)
            || PublicReferralNotifier.isForReferrer(first))
        && isExpired(first)) {
      // Fail it rather than drop it: a notice, survey or receipt must still be sent.

      end(rows, OutboxRow.State.FAILED, MailFailure.AWAY.code());
      return Optional.empty();
    }
    Map<String, CaseRow> cases =
        context
            .tx()
            .cases()
            .byIds(context.partnership(), rows.stream().map(OutboxRow::subject).distinct().toList())
            .stream()
            .collect(Collectors.toMap(CaseRow::id, row -> row));
    MailSender sender = new MailSenderResolver(context, framework).resolve(rows, cases);
    if (isForNonUser(first)) {
      Optional<RenderedMail> copy = toNonUser(first, framework, sender);
      if (copy.isEmpty()) {
        end(rows, OutboxRow.State.DROPPED, "");
      }
      return copy;
    }
    Optional<RenderedMail.Invitation> meeting =
        current(first, MailKind.MEETING).flatMap(new MeetingInvitationNotifier(context)::render);
    Optional<IssuedInvitationLink> joinLink =
        current(first, MailKind.INVITED).flatMap(new InvitationLinkIssuer(context)::issueFor);
    boolean withCases =
        meeting.filter(new MeetingInvitationNotifier(context)::announcesCases).isPresent();
    List<MailItem> items =
        meeting
            .map(MeetingMailText::invitation)
            .map(item -> withCases ? item.withOpening(MeetingMailText.CASES) : item)
            .map(List::of)
            .or(
                () ->
                    joinLink.map(
                        link ->
                            new InvitationMailRenderer(context, framework, sender)
                                .render(first, link)))
            .orElseGet(() -> items(rows, new MailItemRenderer(context, sender, cases)));
    if (items.isEmpty()) {
      if (joinLink.isPresent()) {
        end(rows, OutboxRow.State.DROPPED, "");
      }
      return Optional.empty();
    }
    Optional<PersonRow> recipient =
        context.person(first.person()).filter(person -> person.address().isPresent());
    if (recipient.isEmpty()) {
      end(rows, OutboxRow.State.FAILED, MailFailure.NO_ADDRESS.code());
    }
    return recipient.map(
        to ->
            new RenderedMail(
                context.partnership(),
                first.mail(),
                to.person(),
                to.name(),
                to.address().orElseThrow(),
                framework.name(),
                sender,
                items,
                Stream.concat(
                        items.stream().map(MailItem::kind),
                        withCases
                            ? Stream.of(MailKind.AGENDA)
                            : joinLink.map(link -> MailKind.INVITED).stream())
                    .map(kind -> kind.policyText(framework))
                    .filter(text -> !text.isEmpty())
                    .distinct()
                    .toList(),
                meeting,
                joinLink.map(IssuedInvitationLink::path)));
  }

  static boolean isForNonUser(OutboxRow row) {
    return TeamMailboxNotifier.handles(row)
        || SurveyLinkIssuer.handles(row)
        || PublicReferralNotifier.isForReferrer(row)
        || ReferrerNoticeNotifier.handles(row);
  }

  /** Renders an email that does not go to a user's own address. */
  private Optional<RenderedMail> toNonUser(OutboxRow row, Framework framework, MailSender sender) {
    if (isExpired(row)) {
      return Optional.empty();
    }
    if (PublicReferralNotifier.isForReferrer(row)) {
      return new PublicReferralNotifier(context).renderReply(row, framework, sender);
    }
    if (ReferrerNoticeNotifier.handles(row)) {
      return new ReferrerNoticeNotifier(context).render(row, framework, sender);
    }
    return SurveyLinkIssuer.handles(row)
        ? new SurveyLinkIssuer(context).render(row, framework, sender)
        : new TeamMailboxNotifier(context).render(row, framework, sender);
  }

  private Optional<OutboxRow> current(OutboxRow row, MailKind kind) {
    return MailKind.of(row.kind()) == kind && !isExpired(row) ? Optional.of(row) : Optional.empty();
  }

  private void end(List<OutboxRow> rows, OutboxRow.State state, String reason) {
    context
        .repository(OutboxRepository.class)
        .end(
            context.partnership(),
            rows.stream().map(OutboxRow::id).toList(),
            state,
            reason,
            context.now());
  }

  /**
   * Returns whether the row has waited too long to be useful, for example because no mail server
   * was configured.
   */
  private boolean isExpired(OutboxRow row) {
    return row.queuedAt().plus(RetrySchedule.MAX_AGE).isBefore(context.now());
  }

  /**
   * Chooses between two notifications of one matter. A new request is worded as one, because the
   * recipient has not yet been asked. Their own task is never worded as someone else's.
   */
  private static OutboxRow toWord(OutboxRow earlier, OutboxRow later) {
    MailKind first = MailKind.of(earlier.kind());
    boolean isOwn = first.isTask() && MailKind.of(later.kind()) == MailKind.UNDONE;
    return first == MailKind.YOURS || isOwn ? earlier : later;
  }

  /** Returns each matter once, the soonest due first. */
  private List<MailItem> items(List<OutboxRow> rows, MailItemRenderer renderer) {
    Map<String, OutboxRow> byMatter = new HashMap<>();
    for (OutboxRow row : rows) {
      if (!isExpired(row) && !STANDALONE_KINDS.contains(MailKind.of(row.kind()))) {
        byMatter.merge(row.subject() + "/" + row.about(), row, MailComposer::toWord);
      }
    }
    Map<String, MailItem> items = new LinkedHashMap<>();
    List<OutboxRow> dropped = new ArrayList<>();
    for (OutboxRow row : rows) {
      Optional<MailItem> item =
          byMatter.containsValue(row) ? renderer.render(row) : Optional.empty();
      item.ifPresentOrElse(
          mailItem -> items.putIfAbsent(mailItem.subject() + mailItem.opening(), mailItem),
          () -> dropped.add(row));
    }
    end(dropped, OutboxRow.State.DROPPED, "");
    return items.values().stream()
        .sorted(Comparator.comparing(item -> item.due().orElse(LocalDate.MAX)))
        .toList();
  }
}
