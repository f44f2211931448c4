package org.candour.web.assurance.scrutiny;

import java.time.LocalDate;
import java.util.List;
import org.candour.application.assurance.scrutiny.ScrutinyAuditView;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.common.request.Caller;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;

/** View model of the audits, tasks and recommendations of one or more partnerships. */
public record ScrutinyAuditListPage(List<Group> groups) {

  /** One partnership. */
  public record Group(
      String name,
      String action,
      List<Task> tasks,
      List<Row> audits,
      List<Recommendation> recommendations) {}

  /** A task whose button {@code begins} a type of audit. It is a link if that is empty. */
  public record Task(Link link, String about, String due, String colour, String begins) {}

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
        workspaces.stream().map(workspace -> group(workspace, today)).toList());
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
                        Link.to(task.name(), WorkspaceUrls.task(caller, task)),
                        task.about(),
                        ScrutinyHomePage.due(task, today),
                        ScrutinyHomePage.colour(task, today),
                        task.kind() == ScrutinyWorkspace.TaskKind.BEGIN_AUDIT ? task.target() : ""))
            .toList(),
        workspace.audits().stream()
            .map(
                audit ->
                    new Row(
                        Link.to(
                            audit.type().name() + " " + audit.reference(),
                            WorkspaceUrls.audit(caller, audit.reference())),
                        LondonTime.format(audit.opened()),
                        audit.status()))
            .toList(),
        Recommendation.of(caller, workspace.recommendations()));
  }
}
