package org.candour.casework.mail;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.casework.mail.WrittenMail.Invitation;
import org.candour.casework.mail.WrittenMail.Line;
import org.candour.casework.mail.WrittenMail.Part;
import org.candour.casework.secret.MadeLink;
import org.candour.casework.store.PersonRow;
import org.candour.casework.store.mail.OutboxRow;
import org.candour.framework.Framework;
import org.candour.time.Civil;
import org.candour.time.When;

/** Renders one person's outbox rows as an email, and drops the rows that no longer apply. */
record MailWriter(Telling telling) {
  /** The kinds that are rendered as a separate email. */
  private static final Set<MailKind> ALONE = Set.of(MailKind.MEETING, MailKind.INVITED);

  /** Renders the email. Empty if nothing still applies or the recipient has no address. */
  Optional<WrittenMail> write(List<OutboxRow> rows) {
    OutboxRow first = rows.get(0);
    Optional<PersonRow> person =
        telling.tx().appointments().people(telling.p()).stream()
            .filter(one -> one.person().equals(first.person()))
            .findFirst();
    Optional<Framework> framework = telling.data().history().on(Civil.dayOf(telling.now()));
    if (framework.isEmpty()) {
      return Optional.empty();
    }
    if (MailKind.of(first.kind()) == MailKind.NOTICE && old(first)) {
      end(
          rows,
          OutboxRow.State.FAILED,
          WhyNotSent.AWAY.code()); // fail it rather than drop it: the notice must still be given
      return Optional.empty();
    }
    Optional<Invitation> invitation =
        Optional.of(first)
            .filter(row -> MailKind.of(row.kind()) == MailKind.MEETING && !old(row))
            .flatMap(new Invitations(telling)::now);
    Optional<MadeLink> link =
        Optional.of(first)
            .filter(row -> MailKind.of(row.kind()) == MailKind.INVITED && !old(row))
            .flatMap(new PersonLinks(telling)::now);
    List<Part> parts =
        invitation
            .map(its -> part(its, framework.get()))
            .or(() -> link.map(its -> part(its, framework.get())))
            .orElseGet(() -> parts(rows, framework.get()));
    if (parts.isEmpty()) {
      return Optional.empty();
    }
    if (person.flatMap(PersonRow::address).isEmpty()) {
      end(rows, OutboxRow.State.FAILED, WhyNotSent.NO_ADDRESS.code());
      return Optional.empty();
    }
    return person.map(
        to ->
            new WrittenMail(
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
                link.map(MadeLink::path)));
  }

  private void end(List<OutboxRow> rows, OutboxRow.State how, String why) {
    telling
        .tx()
        .outbox()
        .end(telling.p(), rows.stream().map(OutboxRow::id).toList(), how, why, telling.now());
  }

  /**
   * Returns whether the row has waited too long to be useful, for example because no mail server
   * was configured.
   */
  private boolean old(OutboxRow row) {
    return row.putAt().plus(Tries.GIVEN_UP).isBefore(telling.now());
  }

  /** Groups the lines by kind. A duplicated item appears once, under the last kind that has it. */
  private List<Part> parts(List<OutboxRow> rows, Framework framework) {
    MailLines words = new MailLines(telling.p(), telling.tx(), telling.data(), telling.now());
    Map<String, OutboxRow> each = new LinkedHashMap<>();
    rows.forEach(row -> each.put(row.subject() + "/" + row.about(), row));
    Map<MailKind, List<Line>> lines = new java.util.EnumMap<>(MailKind.class);
    List<OutboxRow> dropped = new ArrayList<>();
    for (OutboxRow row : rows) {
      MailKind kind = MailKind.of(row.kind());
      Optional<Line> line =
          ALONE.contains(kind) || old(row) || !each.containsValue(row)
              ? Optional.empty()
              : words.of(row);
      line.ifPresentOrElse(
          its -> lines.computeIfAbsent(kind, k -> new ArrayList<>()).add(its),
          () -> dropped.add(row));
    }
    end(dropped, OutboxRow.State.DROPPED, "");
    return lines.entrySet().stream()
        .map(
            part ->
                new Part(part.getKey().heading(), part.getKey().own(framework), part.getValue()))
        .toList();
  }

  /** Renders an invitation that names the partnership but no person. */
  private static List<Part> part(MadeLink its, Framework framework) {
    return List.of(
        new Part(
            "You are invited to " + framework.name(),
            MailKind.INVITED.own(framework),
            List.of(
                new Line(
                    "Come in",
                    "Sign in there with your work account for this email address. The link works"
                        + " once, until "
                        + Civil.words(Civil.dayOf(its.until()))
                        + ".",
                    List.of()))));
  }

  private static List<Part> part(Invitation its, Framework framework) {
    String when = its.startsAt().words();
    String more =
        its.calledOff()
            ? "It was to be held on " + when + "."
            : "On "
                + when
                + ", "
                + its.mode().words()
                + "."
                + (its.link().isEmpty() ? "" : " Join online: " + its.link());
    return List.of(
        new Part(
            its.calledOff()
                ? "This meeting is called off"
                : its.moved() ? "This meeting was moved" : "You are invited to a meeting",
            MailKind.MEETING.own(framework),
            Stream.of(
                    new Line(its.what(), more, List.of("meetings", its.body(), its.uid())),
                    new Line(
                        "Pack for reading",
                        "Everything for this meeting on one page, once it has been made.",
                        List.of("meetings", its.body(), its.uid(), "packs")))
                .limit(its.calledOff() ? 1 : 2)
                .toList()));
  }

  private static String subject(List<Part> parts, Optional<Invitation> invitation) {
    if (invitation.isPresent()) {
      Invitation its = invitation.get();
      When when = its.startsAt();
      return (its.calledOff() ? "Called off: " : its.moved() ? "Moved: " : "Invitation: ")
          + its.what()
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
