/**
 * The banner shown on every page of a sandbox. Depends only on the tenant administration services.
 */
@NullMarked
package org.candour.web.people.sandbox.note;

import org.jspecify.annotations.NullMarked;
