package org.candour.deploy.production;

import org.candour.deploy.launch.ProcessScopedResource;

/** The base class of tests that share the {@link ProductionLikeService}. */
abstract class AbstractProductionLikeTest {
  static final String PARTNERSHIP = ProductionLikeService.PARTNERSHIP;
  static final String API = "/partnerships/" + PARTNERSHIP;
  static final String PAGES = "/p/" + PARTNERSHIP;

  private static final ProcessScopedResource<ProductionLikeService> SHARED =
      new ProcessScopedResource<>(ProductionLikeService::new);

  final ProductionLikeService service = SHARED.get();

  PageSession signIn(TestJwtBuilder account) throws Exception {
    return PageSession.signIn(service, account, true);
  }
}
