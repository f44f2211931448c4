/** Application services that give a partnership's scrutineer its cases and audit samples. */
@NullMarked
package org.candour.application.scrutiny;

import org.jspecify.annotations.NullMarked;
