package org.candour.web.assurance.scrutiny;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.common.request.Caller;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Link;

/** View model of the audits, tasks and recommendations of one or more partnerships. */
public record ScrutinyAuditListPage(List<Row> joint, List<Group> groups) {

  /** One partnership. */
  public record Group(
      String name,
      String action,
      List<Task> tasks,
      List<Row> audits,
      List<Recommendation> recommendations) {}

  /** A task whose button {@code begins} a type of audit. It is a link if that is empty. */
  public record Task(Link link, String about, DueLabel due, String begins) {}

  public record Row(Link link, String opened, String status) {}

  /** A recommendation, whose {@code answer} is empty while it is unanswered. */
  public record Recommendation(
      String text, String made, Link audit, String answer, List<String> actions) {

    static List<Recommendation> of(Caller caller, List<ScrutinyAuditView.Recommendation> all) {
      return all.stream()
          .map(
              each ->
                  new Recommendation(
                      each.text(),
                      LondonTime.format(each.made()),
                      Link.to(each.audit(), WorkspaceUrls.audit(caller, each.audit())),
                      each.answer().orElse(""),
                      each.actions()))
          .toList();
    }
  }

  static ScrutinyAuditListPage of(List<ScrutinyWorkspace> workspaces, LocalDate today) {
    return new ScrutinyAuditListPage(
        joint(workspaces, today),
        workspaces.stream().map(workspace -> group(workspace, today)).toList());
  }

  /** Returns one row for each joint audit, the newest first. */
  private static List<Row> joint(List<ScrutinyWorkspace> workspaces, LocalDate today) {
    Map<Link, List<ScrutinyAuditView>> parts = new LinkedHashMap<>();
    workspaces.stream()
        .flatMap(workspace -> workspace.audits().stream())
        .sorted(Comparator.comparing(ScrutinyAuditView::opened).reversed())
        .forEach(
            audit ->
                JointAuditUrls.of(audit)
                    .ifPresent(
                        link -> parts.computeIfAbsent(link, any -> new ArrayList<>()).add(audit)));
    return parts.entrySet().stream()
        .map(joint -> jointRow(joint.getKey(), joint.getValue(), today))
        .toList();
  }

  private static Row jointRow(Link link, List<ScrutinyAuditView> parts, LocalDate today) {
    long submitted = parts.stream().filter(part -> part.submitted().isPresent()).count();
    return new Row(
        link,
        CaseDates.brief(parts.get(0).opened(), today),
        submitted == 0
            ? "In progress in " + Plural.count(parts.size(), "partnership")
            : "Submitted to " + submitted + " of " + Plural.count(parts.size(), "board"));
  }

  private static Group group(ScrutinyWorkspace workspace, LocalDate today) {
    Caller caller = workspace.caller();
    return new Group(
        caller.framework().name(),
        WorkspaceUrls.audits(caller),
        workspace.tasks().stream()
            .map(
                task ->
                    new Task(
                        Link.to(task.name(), WorkspaceUrls.task(workspace, task)),
                        task.about(),
                        ScrutinyHomePage.due(task, today),
                        task.kind() == ScrutinyWorkspace.TaskKind.BEGIN_AUDIT ? task.target() : ""))
            .toList(),
        workspace.audits().stream()
            .map(
                audit ->
                    new Row(
                        Link.to(
                            audit.type().name() + " " + audit.reference(),
                            WorkspaceUrls.audit(caller, audit.reference())),
                        CaseDates.brief(audit.opened(), today),
                        audit.status()))
            .toList(),
        Recommendation.of(caller, workspace.recommendations()));
  }
}
