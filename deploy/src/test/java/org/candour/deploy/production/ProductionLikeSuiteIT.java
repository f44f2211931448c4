package org.candour.deploy.production;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** Runs the users of {@link ProductionLikeService} in one process, so that it starts once. */
@Suite(failIfNoTests = false)
@SelectClasses({
  AccountChangeIT.class,
  EndSessionsIT.class,
  InvitedAddressIT.class,
  RealServiceIT.class,
  TokenAttacksIT.class
})
class ProductionLikeSuiteIT {}
