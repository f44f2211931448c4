package org.candour.deploy.production;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** Runs the users of {@link KeycloakBackedService} together, so that Keycloak starts once. */
@Suite(failIfNoTests = false)
@SelectClasses({JoiningIT.class, KeycloakAccountsIT.class, KeycloakIT.class})
class KeycloakSuiteIT {}
