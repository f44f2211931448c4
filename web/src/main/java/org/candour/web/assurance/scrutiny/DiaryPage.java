package org.candour.web.assurance.scrutiny;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.common.request.Caller;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;

/** View model of a scrutineer's diary across their partnerships, the latest entry first. */
public record DiaryPage(List<Link> add, List<Entry> entries) {

  /** An entry, with a link to the {@code meeting} observed, if any. */
  public record Entry(
      String date,
      String partnership,
      String activity,
      String subject,
      String notes,
      String status,
      String change,
      List<Link> meeting) {}

  static DiaryPage of(List<ScrutinyWorkspace> workspaces, LocalDate today) {
    return new DiaryPage(
        workspaces.stream()
            .filter(ScrutinyWorkspace::hasDiary)
            .map(
                workspace ->
                    Link.to(
                        workspace.caller().framework().name(),
                        WorkspaceUrls.diary(workspace.caller())))
            .toList(),
        workspaces.stream()
            .flatMap(
                workspace ->
                    workspace.diary().stream()
                        .map(
                            entry ->
                                Map.entry(entry.on(), entry(workspace.caller(), entry, today))))
            .sorted(Map.Entry.<LocalDate, Entry>comparingByKey().reversed())
            .map(Map.Entry::getValue)
            .toList());
  }

  private static Entry entry(Caller caller, ScrutinyWorkspace.DiaryEntry entry, LocalDate today) {
    String planStatus = entry.on().isAfter(today) ? "Planned" : "Not written up";
    return new Entry(
        LondonTime.format(entry.on()),
        caller.framework().name(),
        entry.activity().label(),
        entry.subject(),
        entry.notes(),
        entry.planned() ? planStatus : "",
        WorkspaceUrls.diary(caller) + "?entry=" + entry.place(),
        entry.meeting().map(id -> ScrutinyHomePage.agenda(caller, id)).stream().toList());
  }
}
