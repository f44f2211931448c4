/**
 * Tenant administration for the service operator: opening and closing partnerships and inviting the
 * first user of each. Never reads cases. Depends on the application and sign-in layers.
 */
@NullMarked
package org.candour.application.people.admin;

import org.jspecify.annotations.NullMarked;
