package org.candour.application.cases.matters;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.matters.MatterRepository;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.CaseReferences;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.tasks.VisibleTask;
import org.candour.engine.validation.Authority;

/** Opens matters and lists them. Once open, a matter takes the same commands as a case. */
public record MatterService(CaseService cases, QueryRunner queries) {
  /**
   * One register in the list of registers.
   *
   * @param open how many of the matters that the reader can open have a step outstanding
   */
  public record Summary(ReviewType type, boolean mayOpen, long open, long total) {}

  /** Opens a matter. The answers include its title. */
  public Outcome<CaseView> open(
      TenantUser user, String type, Map<String, Value> answers, CommandOptions options) {
    return cases.refer(user, new ReferralCommand.Refer(type, "", Map.of(), answers), options);
  }

  /** Returns the registers that the user can add to or has something to read in. */
  public List<Summary> registers(TenantUser user) {
    return queries.read(user, MatterService::registers).orElse(List.of());
  }

  /** Like {@link #registers(TenantUser)}, within an existing request. */
  public static List<Summary> registers(RequestContext request) {
    Map<String, List<CaseRow>> byType =
        accessible(request).stream().collect(Collectors.groupingBy(CaseRow::kind));
    List<Summary> summaries = new ArrayList<>();
    for (ReviewType type : types(request).values()) {
      List<CaseRow> rows = byType.getOrDefault(type.id(), List.of());
      boolean mayOpen = canOpen(request, type);
      if (mayOpen
          || !rows.isEmpty()
          || (request.caller().canSeeAccessLog() && isCurrent(request, type))) {
        summaries.add(
            new Summary(
                type,
                mayOpen,
                rows.stream().filter(row -> row.status().equals("open")).count(),
                rows.size()));
      }
    }
    return summaries;
  }

  /** Returns one register; empty if no version of the policy has that type of matter. */
  public Optional<MatterRegister> register(TenantUser user, String type) {
    return queries.find(
        user,
        request ->
            Optional.ofNullable(types(request).get(type)).map(found -> register(request, found)));
  }

  private static MatterRegister register(RequestContext request, ReviewType type) {
    List<CaseRow> rows =
        accessible(request).stream().filter(row -> row.kind().equals(type.id())).toList();
    List<MatterView> matters = new ArrayList<>();
    for (StoredCase stored : request.data().cases().inBatches(rows)) {
      CaseFile file = stored.caseFile();
      Assessment whole = Engine.assess(file, request.now(), request.now());
      if (AccessEngine.checkAccess(file, whole, request.person()).open()) {
        VisibleCase visible = AccessEngine.visibleTo(file, whole, whole, request.person());
        MatterView.of(
                visible.assessment(),
                visible.journal(),
                VisibleTask.in(file, whole, visible, request.person()))
            .ifPresent(matters::add);
      }
    }
    matters.sort(
        Comparator.comparing((MatterView matter) -> !matter.open())
            .thenComparingInt(matter -> -matter.score().orElse(0)));
    return new MatterRegister(request.caller(), type, canOpen(request, type), matters);
  }

  /**
   * Returns the references, among those that a matter lists, of the cases that the user can open.
   */
  public Set<String> openableCases(TenantUser user, MatterView matter) {
    List<String> listed =
        matter.answers().stream()
            .filter(
                answer ->
                    answer.field().kind() == FieldKind.CASES
                        && answer.value() instanceof Value.Text)
            .flatMap(answer -> CaseReferences.in(answer.text()).stream())
            .toList();
    return listed.isEmpty()
        ? Set.of()
        : queries
            .read(
                user,
                request ->
                    listed.stream()
                        .filter(reference -> request.open(reference).isPresent())
                        .collect(Collectors.toSet()))
            .orElse(Set.of());
  }

  /** Returns the matters that the caller has access to, newest first. */
  public static List<CaseRow> accessible(RequestContext request) {
    return request
        .repository(MatterRepository.class)
        .accessibleTo(request.partnership(), AccessScope.of(request.accessProfile()));
  }

  /** A type that the policy has since dropped keeps its register. */
  public static Map<String, ReviewType> types(RequestContext request) {
    Map<String, ReviewType> types = new LinkedHashMap<>();
    Stream.concat(Stream.of(request.framework()), request.data().history().versions().stream())
        .flatMap(framework -> framework.matterTypes().stream())
        .forEach(type -> types.putIfAbsent(type.id(), type));
    return types;
  }

  private static boolean isCurrent(RequestContext request, ReviewType type) {
    return request.framework().matterTypes().stream()
        .anyMatch(current -> current.id().equals(type.id()));
  }

  public static boolean canOpen(RequestContext request, ReviewType type) {
    Caller caller = request.caller();
    if (caller.closed()
        || !isCurrent(request, type)
        || ScrutinyRules.of(type).applies()
        || type.matter().orElseThrow().holdsMeetingActions()) {
      return false;
    }
    Authority today = request.authority();
    Owner.ResolutionContext seats = today.seats(caller.framework(), Facts.none());
    return caller.inBusinessUnit()
        || type.referral().by().stream()
            .anyMatch(owner -> owner.isHeldBy(request.person(), today.day(), seats));
  }
}
