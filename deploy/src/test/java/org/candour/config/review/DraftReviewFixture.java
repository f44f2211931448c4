package org.candour.config.review;

import org.candour.application.policy.VersionService;

/** Builds the service that reviews drafts, without a container. It cannot try live cases. */
public final class DraftReviewFixture {
  private DraftReviewFixture() {}

  @SuppressWarnings("UnnecessaryAssignment") // no container injects the service
  public static DraftReviewService of(VersionService versions) {
    DraftReviewService service = new DraftReviewService();
    service.versionService = versions;
    return service;
  }
}
