/** The command that connects an organisation's identity provider to Keycloak. */
@NullMarked
package org.candour.deploy.signin;

import org.jspecify.annotations.NullMarked;
