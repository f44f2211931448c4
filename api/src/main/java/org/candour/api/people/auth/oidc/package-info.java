/**
 * Page sign-in through a single OpenID Connect provider, using the authorisation code flow with
 * PKCE. The provider's tokens are parsed only here. May depend on framework configuration and the
 * platform core, and is the only package allowed to use the OpenID Connect library.
 */
@NullMarked
package org.candour.api.people.auth.oidc;

import org.jspecify.annotations.NullMarked;
