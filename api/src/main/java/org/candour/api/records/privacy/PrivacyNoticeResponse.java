package org.candour.api.records.privacy;

import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.records.privacy.PrivacyNotice;
import org.candour.domain.journal.PrivacyDetail;

/** A partnership's part of its privacy notice. A detail that has not been given is omitted. */
public record PrivacyNoticeResponse(
    Optional<String> controller,
    Optional<String> officer,
    Optional<String> lawfulBasis,
    Optional<String> sharedWith,
    Optional<String> fullNotice,
    boolean published,
    boolean complete,
    Optional<String> publicPath)
    implements JsonResponse {

  static PrivacyNoticeResponse of(PrivacyNotice notice) {
    return new PrivacyNoticeResponse(
        given(notice, PrivacyDetail.CONTROLLER),
        given(notice, PrivacyDetail.OFFICER),
        given(notice, PrivacyDetail.LAWFUL_BASIS),
        given(notice, PrivacyDetail.SHARED_WITH),
        given(notice, PrivacyDetail.FULL_NOTICE),
        notice.published(),
        notice.isComplete(),
        notice.isPublic()
            ? Optional.of("/public/" + notice.partnership().value() + "/privacy")
            : Optional.empty());
  }

  private static Optional<String> given(PrivacyNotice notice, PrivacyDetail detail) {
    return Optional.ofNullable(notice.details().get(detail));
  }
}
