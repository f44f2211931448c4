package org.candour.application.mail;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.crypto.IssuedInvitationLink;
import org.candour.application.mail.RenderedMail.Invitation;
import org.candour.application.mail.RenderedMail.Line;
import org.candour.application.mail.RenderedMail.Part;
import org.candour.application.store.PersonRow;
import org.candour.domain.framework.Framework;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;

/** Renders one person's outbox rows as an email, and drops the rows that no longer apply. */
record MailComposer(MailEnqueuer telling) {
  /** The kinds that are rendered as a separate email. */
  private static final Set<MailKind> STANDALONE_KINDS = Set.of(MailKind.MEETING, MailKind.INVITED);

  /** Renders the email. Empty if nothing still applies or the recipient has no address. */
  Optional<RenderedMail> write(List<OutboxRow> rows) {
    OutboxRow first = rows.get(0);
    Optional<PersonRow> person =
        telling.tx().appointments().people(telling.p()).stream()
            .filter(personRow -> personRow.person().equals(first.person()))
            .findFirst();
    Optional<Framework> framework = telling.data().history().on(LondonTime.dayOf(telling.now()));
    if (framework.isEmpty()) {
      return Optional.empty();
    }
    if (MailKind.of(first.kind()) == MailKind.NOTICE && isExpired(first)) {
      end(
          rows,
          OutboxRow.State.FAILED,
          MailFailure.AWAY.code()); // fail it rather than drop it: the notice must still be given
      return Optional.empty();
    }
    Optional<Invitation> invitation =
        Optional.of(first)
            .filter(row -> MailKind.of(row.kind()) == MailKind.MEETING && !isExpired(row))
            .flatMap(new MeetingInvitationNotifier(telling)::render);
    Optional<IssuedInvitationLink> link =
        Optional.of(first)
            .filter(row -> MailKind.of(row.kind()) == MailKind.INVITED && !isExpired(row))
            .flatMap(new InvitationLinkIssuer(telling)::issueFor);
    List<Part> parts =
        invitation
            .map(otherInvitation -> part(otherInvitation, framework.get()))
            .or(() -> link.map(issuedInvitationLink -> part(issuedInvitationLink, framework.get())))
            .orElseGet(() -> parts(rows, framework.get()));
    if (parts.isEmpty()) {
      return Optional.empty();
    }
    if (person.flatMap(PersonRow::address).isEmpty()) {
      end(rows, OutboxRow.State.FAILED, MailFailure.NO_ADDRESS.code());
      return Optional.empty();
    }
    return person.map(
        to ->
            new RenderedMail(
                telling.p(),
                first.mail(),
                to.person(),
                link.isPresent() ? "" : to.name(),
                to.address().orElseThrow(),
                framework.get().name(),
                link.isPresent()
                    ? "You are invited to " + framework.get().name()
                    : subject(parts, invitation),
                parts,
                invitation,
                link.map(IssuedInvitationLink::path)));
  }

  private void end(List<OutboxRow> rows, OutboxRow.State how, String why) {
    telling
        .tx()
        .repository(OutboxRepository.class)
        .end(telling.p(), rows.stream().map(OutboxRow::id).toList(), how, why, telling.now());
  }

  /**
   * Returns whether the row has waited too long to be useful, for example because no mail server
   * was configured.
   */
  private boolean isExpired(OutboxRow row) {
    return row.putAt().plus(RetrySchedule.MAX_AGE).isBefore(telling.now());
  }

  /** Groups the lines by kind. A duplicated item appears once, under the last kind that has it. */
  private List<Part> parts(List<OutboxRow> rows, Framework framework) {
    MailLineRenderer renderer =
        new MailLineRenderer(telling.p(), telling.tx(), telling.data(), telling.now());
    Map<String, OutboxRow> each = new LinkedHashMap<>();
    rows.forEach(row -> each.put(row.subject() + "/" + row.about(), row));
    Map<MailKind, List<Line>> lines = new java.util.EnumMap<>(MailKind.class);
    List<OutboxRow> dropped = new ArrayList<>();
    for (OutboxRow row : rows) {
      MailKind kind = MailKind.of(row.kind());
      Optional<Line> line =
          STANDALONE_KINDS.contains(kind) || isExpired(row) || !each.containsValue(row)
              ? Optional.empty()
              : renderer.of(row);
      line.ifPresentOrElse(
          otherLine -> lines.computeIfAbsent(kind, k -> new ArrayList<>()).add(otherLine),
          () -> dropped.add(row));
    }
    end(dropped, OutboxRow.State.DROPPED, "");
    return lines.entrySet().stream()
        .map(
            part ->
                new Part(
                    part.getKey().heading(), part.getKey().policyText(framework), part.getValue()))
        .toList();
  }

  /** Renders an invitation that names the partnership but no person. */
  private static List<Part> part(IssuedInvitationLink issuedInvitationLink, Framework framework) {
    return List.of(
        new Part(
            "You are invited to " + framework.name(),
            MailKind.INVITED.policyText(framework),
            List.of(
                new Line(
                    "Come in",
                    "Sign in there with your work account for this email address. The link works"
                        + " once, until "
                        + LondonTime.format(LondonTime.dayOf(issuedInvitationLink.until()))
                        + ".",
                    List.of()))));
  }

  private static List<Part> part(Invitation invitation, Framework framework) {
    String when = invitation.startsAt().words();
    String more =
        invitation.calledOff()
            ? "It was to be held on " + when + "."
            : "On "
                + when
                + ", "
                + invitation.mode().words()
                + "."
                + (invitation.link().isEmpty() ? "" : " Join online: " + invitation.link());
    return List.of(
        new Part(
            invitation.calledOff()
                ? "This meeting is called off"
                : invitation.moved() ? "This meeting was moved" : "You are invited to a meeting",
            MailKind.MEETING.policyText(framework),
            Stream.of(
                    new Line(
                        invitation.what(),
                        more,
                        List.of("meetings", invitation.body(), invitation.uid())),
                    new Line(
                        "Pack for reading",
                        "Everything for this meeting on one page, once it has been made.",
                        List.of("meetings", invitation.body(), invitation.uid(), "packs")))
                .limit(invitation.calledOff() ? 1 : 2)
                .toList()));
  }

  private static String subject(List<Part> parts, Optional<Invitation> invitation) {
    if (invitation.isPresent()) {
      Invitation otherInvitation = invitation.get();
      EventTime when = otherInvitation.startsAt();
      return (otherInvitation.calledOff()
              ? "Called off: "
              : otherInvitation.moved() ? "Moved: " : "Invitation: ")
          + otherInvitation.what()
          + ", "
          + when.words();
    }
    List<Line> all = parts.stream().flatMap(part -> part.lines().stream()).toList();
    return all.size() == 1
        ? parts.get(0).heading() + subject(all.get(0))
        : all.size() + " things wait for you";
  }

  /**
   * Returns the subject suffix: the case, or else the item. Policy emails need none, because the
   * heading suffices.
   */
  private static String subject(Line line) {
    return switch (line.where().get(0)) {
      case "cases" -> ": case " + line.where().get(1);
      case "policy" -> "";
      default -> ": " + line.what();
    };
  }
}
