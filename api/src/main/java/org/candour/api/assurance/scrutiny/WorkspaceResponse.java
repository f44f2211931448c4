package org.candour.api.assurance.scrutiny;

import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;

/** The caller's scrutiny of one partnership. */
public record WorkspaceResponse(
    String partnership,
    String name,
    List<ScrutinyWorkspace.Task> tasks,
    List<ScrutinyAuditResponse> audits,
    boolean hasDiary,
    List<ScrutinyWorkspace.DiaryEntry> diary,
    List<ScrutinyWorkspace.Meeting> meetings)
    implements JsonResponse {

  /** Every partnership that the caller scrutinises, the most urgent first. */
  public record All(List<WorkspaceResponse> partnerships) implements JsonResponse {}

  static WorkspaceResponse of(ScrutinyWorkspace workspace) {
    return new WorkspaceResponse(
        workspace.caller().user().partnership().value(),
        workspace.caller().framework().name(),
        workspace.tasks(),
        workspace.audits().stream().map(ScrutinyAuditResponse::of).toList(),
        workspace.hasDiary(),
        workspace.diary(),
        workspace.meetings());
  }
}
