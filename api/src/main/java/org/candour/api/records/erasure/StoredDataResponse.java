package org.candour.api.records.erasure;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.records.copies.Copy;
import org.candour.application.records.erasure.ErasureImpact;
import org.candour.application.records.erasure.StoredData;

/** What is stored in one record, and what else erasing the requested items would change. */
public record StoredDataResponse(
    String title, List<ItemResponse> items, Optional<ImpactResponse> impact)
    implements JsonResponse {

  /** One answer, file or draft, or everything about one subject. */
  public record ItemResponse(
      String id,
      Optional<Long> place,
      String label,
      String detail,
      boolean hidden,
      List<String> includes) {}

  /** The side effects of an erasure. */
  public record ImpactResponse(
      DraftCounts draftReturns,
      DraftCounts privateNotes,
      DraftCounts draftMinutes,
      DraftCounts formDrafts,
      int packFiles,
      int savedForms,
      List<CopyResponse> copies,
      List<String> otherAreas) {
    public static ImpactResponse of(ErasureImpact impact) {
      return new ImpactResponse(
          DraftCounts.of(impact.draftReturns()),
          DraftCounts.of(impact.privateNotes()),
          DraftCounts.of(impact.draftMinutes()),
          DraftCounts.of(impact.formDrafts()),
          impact.packFiles(),
          impact.savedForms(),
          impact.copies().stream()
              .map(copy -> new CopyResponse(copy.label(), copy.fate()))
              .toList(),
          impact.otherAreas());
    }
  }

  /** A copy of what is erased, and what happens to it. */
  public record CopyResponse(String label, Copy.Fate fate) {}

  /** What happens to the drafts of one kind. */
  public record DraftCounts(int deleted, int redacted, int kept) {
    static DraftCounts of(ErasureImpact.Drafts drafts) {
      return new DraftCounts(drafts.deleted(), drafts.redacted(), drafts.kept());
    }
  }

  static StoredDataResponse of(StoredData data, Optional<ErasureImpact> impact) {
    List<ItemResponse> items =
        data.items().stream()
            .map(
                item ->
                    new ItemResponse(
                        item.id(),
                        item.sequence(),
                        item.label(),
                        item.detail(),
                        item.hidden(),
                        item.includes()))
            .toList();
    return new StoredDataResponse(data.title(), items, impact.map(ImpactResponse::of));
  }
}
