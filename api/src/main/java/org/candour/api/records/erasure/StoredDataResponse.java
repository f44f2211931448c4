package org.candour.api.records.erasure;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.records.erasure.ErasureImpact;
import org.candour.application.records.erasure.StoredData;

/** What is stored in one record, and what else erasing the requested items would change. */
public record StoredDataResponse(
    String title, List<ItemResponse> items, Optional<ErasureImpact> impact)
    implements JsonResponse {

  /** One answer, file or draft, or everything about one subject. */
  public record ItemResponse(
      String id,
      Optional<Long> place,
      String label,
      String detail,
      boolean hidden,
      List<String> includes) {}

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
    return new StoredDataResponse(data.title(), items, impact);
  }
}
