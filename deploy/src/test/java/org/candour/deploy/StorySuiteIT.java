package org.candour.deploy;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** Runs the stories in one process, so that their services start once. */
@Suite(failIfNoTests = false)
@SelectPackages("org.candour.deploy.stories")
@IncludeClassNamePatterns(".*IT")
class StorySuiteIT {}
