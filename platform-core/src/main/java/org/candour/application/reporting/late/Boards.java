package org.candour.application.reporting.late;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.domain.body.MeetingProgramme;
import org.candour.domain.body.Post;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.meetings.DutyHistory;
import org.candour.engine.summary.ReviewSummary;

/** A policy does not say which body is its board, but the board approves the annual report. */
public final class Boards {
  private Boards() {}

  /** Returns the ids of the bodies that act as the board. */
  public static Set<String> of(Framework framework) {
    return approvers(framework).flatMap(Boards::bodyOf).collect(Collectors.toSet());
  }

  /** Returns the codes of the owners that act as the board, or chair it. */
  public static Set<String> ownerCodes(Framework framework) {
    return Stream.<Stream<Owner>>of(
            approvers(framework),
            of(framework).stream().map(body -> new Owner.ChairOf(body, body)),
            framework.posts().values().stream()
                .filter(Post::independentChair)
                .map(post -> new Owner.HolderOf(post.id(), post.name())))
        .flatMap(owners -> owners)
        .map(Owner::code)
        .collect(Collectors.toSet());
  }

  public static Stream<Owner> approvers(Framework framework) {
    return framework.matterTypes().stream()
        .filter(
            type -> type.steps().stream().anyMatch(step -> PublicationRules.of(step).isPresent()))
        .flatMap(
            type ->
                PeriodReportTemplate.of(type)
                    .flatMap(report -> ReviewDocument.find(type, report.document()))
                    .stream())
        .flatMap(document -> document.signOffs().stream())
        .map(Step::owner);
  }

  /** Whether the policy lets this group, and no other, open that kind of business. */
  public static boolean isOpenedBy(String body, ReviewSummary matter, Framework framework) {
    return framework.pathway(matter.type()).filter(ReviewType::isMatter).stream()
        .flatMap(type -> type.referral().by().stream())
        .flatMap(Boards::bodyOf)
        .distinct()
        .toList()
        .equals(List.of(body));
  }

  /** Returns the id of the body that an owner is, or chairs. */
  public static Stream<String> bodyOf(Owner owner) {
    if (owner instanceof Owner.ChairOf chair) {
      return Stream.of(chair.body());
    }
    return owner instanceof Owner.OfBody group ? Stream.of(group.body()) : Stream.empty();
  }

  /**
   * Returns when the board last met, with attendance recorded. A meeting today has yet to see the
   * paper. If there are several boards, each must have met.
   */
  public static Optional<LocalDate> lastMeeting(RequestContext request) {
    return lastMeeting(request.framework(), request.data(), request.today());
  }

  /** Returns the same, for no reader. */
  public static Optional<LocalDate> lastMeeting(
      Framework framework, PartnershipData data, LocalDate today) {
    return of(framework).stream()
        .map(body -> lastMeeting(body, data, today).orElse(LocalDate.MIN))
        .min(Comparator.naturalOrder())
        .filter(LocalDate.MIN::isBefore);
  }

  private static Optional<LocalDate> lastMeeting(
      String body, PartnershipData data, LocalDate today) {
    List<JournalEntry> journal =
        data.journal(JournalSubject.ofBody(body), Ids.ofBody(body)).entries();
    return DutyHistory.in(body, journal, today).meetings().getOrDefault(body, List.of()).stream()
        .map(MeetingProgramme.Held::day)
        .filter(today::isAfter)
        .max(Comparator.naturalOrder());
  }
}
