package org.candour.web.assurance.scrutiny;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.late.LateCounts;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Link;
import org.candour.web.common.PartnershipLinks;
import org.candour.web.common.ScrutineerMenu;
import org.candour.web.common.Urls;

/** View model of the scrutineer's home page, with the most urgent partnership first. */
public record ScrutinyHomePage(
    String heading, String urgent, String summary, List<Card> cards, List<Coming> coming) {

  private static final int MAX_COMING = 6;

  /**
   * One partnership.
   *
   * @param late what is overdue in it, as a sentence; empty if the reader may not know
   * @param timeliness the board's measure, as a sentence for each type of review; empty if nothing
   *     was measured
   * @param progress how far its latest audit has got, as text
   * @param segments whether each case of that audit is done
   * @param pages the partnership's own pages
   */
  public record Card(
      Link partnership,
      String late,
      String timeliness,
      Link task,
      DueLabel due,
      String progress,
      List<Boolean> segments,
      boolean finished,
      String answers,
      List<Link> pages) {}

  /** A meeting or a planned diary entry. */
  public record Coming(String date, String partnership, String event, Link link) {}

  static ScrutinyHomePage of(
      List<ScrutinyWorkspace> workspaces,
      Function<TenantUser, Optional<LateCounts>> late,
      Function<TenantUser, List<PolicyWords.Share>> timeliness,
      LocalDate today) {
    List<String> overdue =
        workspaces.stream()
            .filter(
                workspace ->
                    workspace.nextTask().filter(ScrutinyWorkspace.Task::overdue).isPresent())
            .map(ScrutinyHomePage::name)
            .toList();
    return new ScrutinyHomePage(
        Plural.choose(
            workspaces.size(), "Your scrutiny", "Your " + workspaces.size() + " partnerships"),
        overdue.isEmpty() ? "" : "You have overdue work in " + Sentence.and(overdue) + ".",
        workspaces.stream()
            .flatMap(workspace -> casesLeft(workspace, today).stream())
            .findFirst()
            .orElse("You have no cases waiting to be audited."),
        workspaces.stream()
            .map(
                workspace ->
                    card(
                        workspace,
                        late.apply(workspace.caller().user()),
                        timeliness.apply(workspace.caller().user()),
                        today))
            .toList(),
        coming(workspaces, today));
  }

  private static String name(ScrutinyWorkspace workspace) {
    return workspace.caller().framework().name();
  }

  private static Optional<String> casesLeft(ScrutinyWorkspace workspace, LocalDate today) {
    for (ScrutinyAuditView audit : workspace.audits()) {
      long remaining = audit.work().map(work -> work.total() - work.completed()).orElse(0L);
      if (audit.canEdit() && remaining > 0) {
        return Optional.of(
            "You have "
                + Plural.count(remaining, "case")
                + " left to audit in "
                + name(workspace)
                + dueBy(workspace, audit, today)
                + ".");
      }
    }
    return Optional.empty();
  }

  private static String dueBy(
      ScrutinyWorkspace workspace, ScrutinyAuditView audit, LocalDate today) {
    return workspace.tasks().stream()
        .filter(task -> task.target().equals(audit.reference()))
        .flatMap(task -> task.due().stream())
        .findFirst()
        .map(day -> ", due by " + CaseDates.inSentence(day, today))
        .orElse("");
  }

  private static Card card(
      ScrutinyWorkspace workspace,
      Optional<LateCounts> late,
      List<PolicyWords.Share> timeliness,
      LocalDate today) {
    Caller caller = workspace.caller();
    Optional<ScrutinyWorkspace.Task> next = workspace.nextTask();
    Optional<ScrutinyAuditView> audit =
        workspace.audits().stream().min(Comparator.comparing(each -> each.submitted().isPresent()));
    Optional<ScrutinyAuditView.Work> work = audit.flatMap(ScrutinyAuditView::work);
    return new Card(
        Link.to(name(workspace), WorkspaceUrls.base(caller) + "/work"),
        late.map(counts -> counts.headline() + ".").orElse(""),
        timeliness.isEmpty()
            ? ""
            : "In the last 12 months, "
                + Sentence.uncapitalise(
                    String.join(
                        ". ", timeliness.stream().map(PolicyWords.Share::sentence).toList()))
                + ".",
        next.map(task -> Link.to(task.name(), WorkspaceUrls.task(workspace, task)))
            .orElse(Link.to("View audits", ScrutineerMenu.AUDITS)),
        next.map(task -> due(task, today)).orElse(DueLabel.NOTHING_DUE),
        work.map(ScrutinyAuditView.Work::progress)
            .or(() -> audit.map(ScrutinyAuditView::status))
            .orElse("No audit yet"),
        work.map(
                own ->
                    IntStream.range(0, (int) own.total())
                        .mapToObj(index -> index < own.completed())
                        .toList())
            .orElse(List.of()),
        audit.flatMap(ScrutinyAuditView::submitted).isPresent(),
        answers(workspace.recommendations()),
        caller.role() == PrimaryRole.SCRUTINEER ? PartnershipLinks.outsideMenu(caller) : List.of());
  }

  private static String answers(List<ScrutinyAuditView.Recommendation> recommendations) {
    if (recommendations.isEmpty()) {
      return "No recommendations made";
    }
    long unanswered = recommendations.stream().filter(each -> each.answer().isEmpty()).count();
    return unanswered == 0
        ? "All recommendations answered"
        : Plural.count(unanswered, "recommendation") + " unanswered";
  }

  static DueLabel due(ScrutinyWorkspace.Task task, LocalDate today) {
    if (task.due().isEmpty()) {
      return task.neededBy().map(day -> DueLabel.neededBy(day, today)).orElse(DueLabel.UNDATED);
    }
    return DueLabel.of(
        task.due().get(),
        task.overdue(),
        Optional.of(task.workingDaysLate())
            .filter(days -> days > 0)
            .map(days -> Plural.count(days, "working day")),
        today);
  }

  private static List<Coming> coming(List<ScrutinyWorkspace> workspaces, LocalDate today) {
    List<Map.Entry<LocalDate, Coming>> coming = new ArrayList<>();
    for (ScrutinyWorkspace workspace : workspaces) {
      Caller caller = workspace.caller();
      Set<String> observed = new HashSet<>();
      for (ScrutinyWorkspace.DiaryEntry entry : workspace.diary()) {
        if (entry.planned()) {
          entry.meeting().ifPresent(observed::add);
          coming.add(
              Map.entry(
                  entry.on(),
                  new Coming(
                      CaseDates.brief(entry.on(), today),
                      name(workspace),
                      entry.activity().label() + ": " + entry.subject(),
                      entry
                          .meeting()
                          .map(id -> agenda(caller, id))
                          .orElse(
                              Link.to(
                                  "Open the entry",
                                  WorkspaceUrls.diary(caller) + "?entry=" + entry.place())))));
        }
      }
      workspace.meetings().stream()
          .filter(meeting -> !observed.contains(meeting.id()))
          .forEach(
              meeting ->
                  coming.add(
                      Map.entry(
                          meeting.on(),
                          new Coming(
                              CaseDates.brief(meeting.on(), today),
                              name(workspace),
                              meeting.name(),
                              agenda(caller, meeting.id())))));
    }
    return coming.stream()
        .filter(each -> !each.getKey().isBefore(today))
        .sorted(Map.Entry.comparingByKey())
        .limit(MAX_COMING)
        .map(Map.Entry::getValue)
        .toList();
  }

  static Link agenda(Caller caller, String meeting) {
    String[] ids = meeting.split("/", 2);
    return Link.to(
        "Read the agenda", WorkspaceUrls.base(caller) + Urls.of("meetings", ids[0], ids[1]));
  }
}
