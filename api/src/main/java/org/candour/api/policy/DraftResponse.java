package org.candour.api.policy;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.policy.FrameworkCheckResource.DefectResponse;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.policy.DraftView;
import org.candour.config.FrameworkReadResult;
import org.candour.config.FrameworkReader;
import org.candour.config.UploadContext;

/**
 * A policy draft with its text.
 *
 * @param newer whether it lacks the changes of a version published since
 * @param withdrawn its base version, if that was withdrawn and the draft still contains its changes
 * @param clashes merge conflicts with another user's edits, which prevented the save
 */
public record DraftResponse(
    DraftLine draft,
    boolean newer,
    Optional<Integer> withdrawn,
    String text,
    String examples,
    List<DefectResponse> defects,
    List<DefectResponse> warnings,
    List<SaveResponse> revisions,
    List<PolicyTextService.MergeConflict> clashes)
    implements JsonResponse {

  /**
   * A summary of a draft.
   *
   * @param left why it may be obsolete
   */
  public record DraftLine(
      String draft,
      String title,
      int basedOn,
      DraftRow.State state,
      int revision,
      Optional<String> left) {
    static DraftLine of(DraftRow row, String left) {
      return new DraftLine(
          row.id(),
          row.title(),
          row.basedOn(),
          row.state(),
          row.revision(),
          Optional.of(left).filter(reason -> !reason.isEmpty()));
    }
  }

  /** A saved revision. */
  public record SaveResponse(
      int revision,
      String by,
      Instant at,
      RevisionRow.Kind kind,
      Optional<Integer> undoes,
      List<ChangedSentence> changes) {
    static SaveResponse of(RevisionRow row, DraftView draft) {
      return new SaveResponse(
          row.revision(),
          draft.name(row),
          row.at(),
          row.kind(),
          Optional.of(row.undoes()).filter(number -> number > 0),
          row.changes());
    }
  }

  static DraftResponse of(DraftView draft, LocalDate today) {
    FrameworkReadResult read =
        new FrameworkReader().read(draft.policy().text(), UploadContext.on(today));
    return new DraftResponse(
        DraftLine.of(draft.draft(), ""),
        draft.newer(),
        Optional.of(draft.draft().basedOn()).filter(baseVersion -> draft.keepsWithdrawn()),
        draft.policy().text(),
        draft.policy().examples(),
        read.draftErrors().stream().map(DefectResponse::of).toList(),
        read.draftWarnings().stream().map(DefectResponse::of).toList(),
        draft.revisions().stream().map(revisionRow -> SaveResponse.of(revisionRow, draft)).toList(),
        draft.conflicts());
  }
}
