/**
 * The steps that Candour adds to Keycloak's flows. They run inside Keycloak, which still stores and
 * checks every password, authenticator app, passkey and recovery code.
 */
@NullMarked
package org.candour.keycloak;

import org.jspecify.annotations.NullMarked;
