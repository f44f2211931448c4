package org.candour.api.scrutiny;

import java.util.List;
import org.candour.api.json.JsonResponse;
import org.candour.application.scrutinyaudit.Workspace;

/** The caller's scrutiny of one partnership. */
public record WorkspaceResponse(
    String partnership,
    String name,
    List<Workspace.Task> tasks,
    List<ScrutinyAuditResponse> audits,
    boolean hasDiary,
    List<Workspace.DiaryEntry> diary,
    List<Workspace.Meeting> meetings)
    implements JsonResponse {

  /** Every partnership that the caller scrutinises, the most urgent first. */
  public record All(List<WorkspaceResponse> partnerships) implements JsonResponse {}

  static WorkspaceResponse of(Workspace workspace) {
    return new WorkspaceResponse(
        workspace.caller().who().partnership().value(),
        workspace.caller().framework().name(),
        workspace.tasks(),
        workspace.audits().stream().map(ScrutinyAuditResponse::of).toList(),
        workspace.hasDiary(),
        workspace.diary(),
        workspace.meetings());
  }
}
