/** Assembles the OpenAPI specification during the build. This package is left out of the jar. */
@NullMarked
package org.candour.api.common.openapi;

import org.jspecify.annotations.NullMarked;
