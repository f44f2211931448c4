package org.candour.application.reporting.periodreports;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.matters.MatterRepository;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.challenges.Challenges;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.reports.PeriodReportStatus;

/** A report on a period that the caller has a part in, with its matter if it has been started. */
record LocatedReport(
    RequestContext request,
    ReviewType type,
    PeriodReportTemplate template,
    ReportPeriod period,
    Optional<Matter> matter) {

  /** The matter of a report that has been started. */
  record Matter(CaseRow row, LoadedCase loaded, PeriodReportStatus status) {}

  int countOpenChallenges() {
    return matter
        .map(Matter::loaded)
        .map(loaded -> Challenges.in(loaded.caseFile(), loaded.assessment()).open().size())
        .orElse(0);
  }

  static Optional<LocatedReport> find(RequestContext request, ReportKey key) {
    return all(
            request,
            key.type(),
            template ->
                ReportPeriod.parse(key.period(), template.yearBegins(), template.months()).stream())
        .stream()
        .filter(report -> report.period().id().equals(key.period()))
        .findFirst();
  }

  /**
   * Returns the reports of a type that have been started or are for these periods, latest first.
   */
  static List<LocatedReport> all(
      RequestContext request,
      String typeId,
      Function<PeriodReportTemplate, Stream<ReportPeriod>> periods) {
    Map<YearMonth, LocatedReport> reports = new TreeMap<>(Comparator.reverseOrder());
    for (CaseRow row :
        request.repository(MatterRepository.class).ofType(request.partnership(), typeId)) {
      LoadedCase loaded = request.load(row);
      PeriodReportStatus.of(loaded.assessment(), loaded.journal().entries())
          .ifPresent(
              status ->
                  reports.putIfAbsent(
                      status.period().start(),
                      new LocatedReport(
                          request,
                          status.matter().type(),
                          status.template(),
                          status.period(),
                          Optional.of(new Matter(row, loaded, status)))));
    }
    LocalDate today = request.today();
    Optional<ReviewType> type = request.framework().pathway(typeId);
    Optional<PeriodReportTemplate> template = type.flatMap(PeriodReportTemplate::of);
    if (template.isPresent()) {
      for (ReportPeriod period : periods.apply(template.get()).toList()) {
        if (!period.first().isAfter(today)) {
          reports.putIfAbsent(
              period.start(),
              new LocatedReport(
                  request, type.orElseThrow(), template.get(), period, Optional.empty()));
        }
      }
    }
    return reports.values().stream().filter(report -> !report.sections().isEmpty()).toList();
  }

  Optional<PeriodReportStatus> status() {
    return matter.map(Matter::status);
  }

  /**
   * Whether the caller reads it in full. Before it is started, those who will do so read the draft.
   */
  boolean isWhole() {
    return matter
        .map(
            found ->
                request.reads(found.row().id(), found.status().matter().review())
                    || commentsAsChair(found))
        .orElseGet(
            () ->
                request.caller().canSeeAccessLog()
                    || holdsAny(
                        Stream.concat(
                                type.referral().by().stream(),
                                type.steps().stream().map(Step::owner))
                            .filter(owner -> !(owner instanceof Owner.ByAgency))));
  }

  /** An independent chair who is asked for a section gives a view of the rest. */
  private boolean commentsAsChair(Matter found) {
    return request.authority().isIndependentChair(request.person())
        && request.hasAccess(found.row().id())
        && template.sections().stream().anyMatch(section -> isAuthor(section.id()));
  }

  /** Returns the sections that the caller may see. */
  List<PeriodReportTemplate.Section> sections() {
    if (isWhole()) {
      return template.sections();
    }
    return matter.filter(found -> request.hasAccess(found.row().id())).stream()
        .flatMap(found -> template.sections().stream().filter(section -> isAuthor(section.id())))
        .toList();
  }

  boolean isAuthor(String section) {
    return status()
        .filter(status -> status.requests().isRequestedFrom(request.person(), section))
        .isPresent();
  }

  /** Whether it can still be changed, by anyone. */
  boolean isDraft() {
    return !request.caller().closed() && status().filter(PeriodReportStatus::sent).isEmpty();
  }

  boolean canEdit() {
    return isDraft() && (request.caller().inBusinessUnit() || holdsAny(template.editors(type)));
  }

  boolean holdsAny(Stream<Owner> owners) {
    return owners.anyMatch(owner -> holds(request.person(), owner));
  }

  boolean holds(PersonId person, Owner owner) {
    return heldAt(person, owner, request.now());
  }

  boolean heldAt(PersonId person, Owner owner, Instant time) {
    Owner.ResolutionContext seats =
        request.framework().seats(request.data().appointments().at(time), Facts.none());
    return owner.isHeldBy(person, LondonTime.dayOf(time), seats);
  }

  /** Whether it was taken down after publication. It is still approved. */
  boolean isWithdrawn() {
    return state() == PeriodReportView.State.APPROVED
        && ReleaseStatus.all(matter.orElseThrow().loaded().journal().entries()).stream()
            .anyMatch(release -> release.withdrawal().isPresent());
  }

  PeriodReportView.State state() {
    if (matter.isEmpty()) {
      return PeriodReportView.State.NOT_STARTED;
    }
    PeriodReportStatus status = matter.get().status();
    List<JournalEntry> journal = matter.get().loaded().journal().entries();
    if (!status.sent()) {
      return PeriodReportView.State.DRAFT;
    }
    if (ReleaseStatus.all(journal).stream().anyMatch(release -> release.live().isPresent())) {
      return PeriodReportView.State.PUBLISHED;
    }
    ReviewDocuments documents = ReviewDocuments.of(status.matter(), journal);
    return documents.needsSignOff(template.document())
            && documents.approved(template.document()).isEmpty()
        ? PeriodReportView.State.AWAITING_APPROVAL
        : PeriodReportView.State.APPROVED;
  }

  boolean isForScrutineer(String id) {
    return template
        .section(id)
        .filter(
            section ->
                section.isForScrutineer(
                    request.framework().scrutinyPosts(), request.framework().matterTypes()))
        .isPresent();
  }

  boolean canWrite(String section) {
    return isDraft()
        && (isForScrutineer(section)
            ? request.caller().scrutinises()
            : canEdit() || isAuthor(section));
  }
}
