/**
 * The server-rendered web interface, with one subpackage per feature. Depends on tenant-config and
 * the platform core.
 */
@NullMarked
package org.candour.web;

import org.jspecify.annotations.NullMarked;
