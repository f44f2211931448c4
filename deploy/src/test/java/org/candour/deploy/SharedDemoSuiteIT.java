package org.candour.deploy;

import org.candour.deploy.launch.SharedService;
import org.junit.platform.suite.api.ExcludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * Runs the users of {@link SharedService} in one process, so that the service and the browser start
 * once. The whole run takes classes in alphabetical order, so this long suite starts early.
 */
@Suite(failIfNoTests = false)
@SelectPackages({
  "org.candour.deploy.browser",
  "org.candour.deploy.http",
  "org.candour.deploy.journey"
})
@SelectClasses(
    value = DailyBackupJobIT.class,
    names = {
      "org.candour.deploy.api.PolicyCommandIT",
      "org.candour.deploy.audittrail.RefusalsIT",
      "org.candour.deploy.client.GeneratedClientIT"
    })
@IncludeClassNamePatterns(".*IT")
// It is a tool, which deploy/pictures runs on a demo of its own.
@ExcludeClassNamePatterns(".*ManualPicturesIT")
class SharedDemoSuiteIT {}
