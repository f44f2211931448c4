package org.candour.deploy.crawl;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** Runs both crawls in one process, in the order in which they can share a {@link CrawledDemo}. */
@Suite(failIfNoTests = false)
@SelectClasses({ConfidentialityIT.class, IsolationIT.class})
class CrawlSuiteIT {}
